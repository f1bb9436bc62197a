package io.slotkeeper.agent.lineage;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.SideConnection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out why a replica's link to its primary is down: does what the replica does, with the user and password that it logs in with. Those
 * are never told to anybody. All on the agent's event loop.
 */
final class LinkExamination {
    private static final long PATIENCE_SECONDS = 2;
    /** A replica that has just started has never been linked either. */
    private static final long START_SECONDS = 10;

    private final Vertx vertx;
    private final AgentOptions options;

    LinkExamination(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Whether a link has been down for so long that something must be wrong; a copy that is under way is nothing wrong. */
    static boolean isDue(InfoReply replication, long uptimeSeconds) {
        if (replication.isPrimary() || replication.linkUp() || replication.number("master_sync_in_progress", 0) != 0) {
            return false;
        }
        long down = replication.linkDownSeconds();
        return down < 0 ? uptimeSeconds >= START_SECONDS : down >= PATIENCE_SECONDS;
    }

    /** A clause with cause and remedy. */
    Future<String> examine(NodeCommands node, InfoReply replication) {
        String primary = replication.text("master_host") + ":" + replication.text("master_port");
        RedisAddress address =
                RedisAddress.tcp(replication.text("master_host"), (int) replication.number("master_port", 0));
        SideConnection there = new SideConnection(vertx, options, address);
        return node.run(List.of(NodeRequests.configGet("masteruser"), NodeRequests.configGet("masterauth")))
                .compose(login -> there.run(asReplica(value(login.get(0)), value(login.get(1)))))
                .map(replies -> judge(replies, primary))
                .recover(failure -> failure instanceof NodeLostException
                        ? Future.succeededFuture(
                                "nothing answers at " + primary + " as its agent tries it: look at the network"
                                        + " between them, and with TLS at the certificates")
                        : Future.failedFuture(failure))
                .eventually(there::close);
    }

    private static List<Request> asReplica(String user, String password) {
        List<Request> requests = new ArrayList<>();
        if (!password.isEmpty()) {
            requests.add(user.isEmpty() ? NodeRequests.of("AUTH", password) : NodeRequests.of("AUTH", user, password));
        }
        requests.add(NodeRequests.of("PING"));
        return requests;
    }

    private static String judge(List<NodeReply> replies, String primary) {
        if (replies.size() > 1 && replies.get(0).isError()) {
            return primary
                    + " refuses the user and password that it logs in with: set its masteruser and masterauth to some that "
                    + primary + " takes";
        }
        if (replies.get(replies.size() - 1).isError("NOAUTH")) {
            return primary + " wants a password, and it has none: set its masterauth";
        }
        return primary
                + " lets it log in, and the copy breaks off: the logs of both say why, mostly client-output-buffer-limit for"
                + " replicas at the primary, a full disk, or a right that the user of masteruser lacks";
    }

    private static String value(NodeReply setting) {
        return setting.size() > 1 ? setting.element(1).text() : "";
    }
}

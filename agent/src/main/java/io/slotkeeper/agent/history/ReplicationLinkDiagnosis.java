package io.slotkeeper.agent.history;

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
 * Diagnoses why a replica's link to its primary is down, by connecting to the primary with the replica's
 * {@code masteruser} and {@code masterauth}. Those values are never logged or reported. Runs on the agent's event loop.
 */
final class ReplicationLinkDiagnosis {
    private static final long DOWN_THRESHOLD_SECONDS = 2;
    /** The grace period after startup, during which it is normal that the link has never been up. */
    private static final long STARTUP_GRACE_SECONDS = 10;

    private final Vertx vertx;
    private final AgentOptions options;

    ReplicationLinkDiagnosis(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /**
     * Returns whether the link has been down long enough to indicate a problem. A full sync in progress is not a
     * problem.
     */
    static boolean isDue(InfoReply replication, long uptimeSeconds) {
        if (replication.isPrimary() || replication.linkUp() || replication.number("master_sync_in_progress", 0) != 0) {
            return false;
        }
        long down = replication.linkDownSeconds();
        return down < 0 ? uptimeSeconds >= STARTUP_GRACE_SECONDS : down >= DOWN_THRESHOLD_SECONDS;
    }

    /** Returns a clause that names the cause and the fix. */
    Future<String> diagnose(NodeCommands node, InfoReply replication) {
        String primary = replication.text("master_host") + ":" + replication.text("master_port");
        RedisAddress address =
                RedisAddress.tcp(replication.text("master_host"), (int) replication.number("master_port", 0));
        SideConnection primaryConnection = new SideConnection(vertx, options, address);
        return node.run(List.of(NodeRequests.configGet("masteruser"), NodeRequests.configGet("masterauth")))
                .compose(login -> primaryConnection.run(replicaLogin(value(login.get(0)), value(login.get(1)))))
                .map(replies -> explain(replies, primary))
                .recover(failure -> failure instanceof NodeLostException
                        ? Future.succeededFuture("the replica's agent cannot reach " + primary + ": check the network"
                                + " between the two nodes and, with TLS, the certificates")
                        : Future.failedFuture(failure))
                .eventually(primaryConnection::close);
    }

    private static List<Request> replicaLogin(String user, String password) {
        List<Request> requests = new ArrayList<>();
        if (!password.isEmpty()) {
            requests.add(user.isEmpty() ? NodeRequests.of("AUTH", password) : NodeRequests.of("AUTH", user, password));
        }
        requests.add(NodeRequests.of("PING"));
        return requests;
    }

    private static String explain(List<NodeReply> replies, String primary) {
        if (replies.size() > 1 && replies.get(0).isError()) {
            return primary
                    + " rejects the replica's user and password: set the replica's masteruser and masterauth to credentials that "
                    + primary + " accepts";
        }
        if (replies.get(replies.size() - 1).isError("NOAUTH")) {
            return primary + " requires a password, but the replica has none: set the replica's masterauth";
        }
        return primary
                + " accepts the replica's login, but the sync fails: check both server logs; common causes are the primary's"
                + " client-output-buffer-limit for replicas, a full disk, or a permission that the masteruser lacks";
    }

    private static String value(NodeReply setting) {
        return setting.size() > 1 ? setting.element(1).text() : "";
    }
}

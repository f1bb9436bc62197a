package io.slotkeeper.agent.history;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ReplicationLogin;
import io.slotkeeper.agent.node.SideConnection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Diagnoses why a replica's link to its primary is down, by connecting to the primary with the replica's
 * {@code masteruser} and {@code masterauth}. Those values are never logged or reported. An outdated password
 * is renewed; see {@link ReplicationLogin}. Runs on the agent's event loop.
 */
record ReplicationLinkDiagnosis(Vertx vertx, AgentOptions options, NodeSettings settings) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationLinkDiagnosis.class);
    private static final long DOWN_THRESHOLD_SECONDS = 2;
    /** The grace period after startup, during which it is normal that the link has never been up. */
    private static final long STARTUP_GRACE_SECONDS = 10;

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
        return ReplicationLogin.read(node)
                .compose(login -> primaryConnection
                        .run(Stream.concat(login.auth().stream(), Stream.of(RedisRequest.PING))
                                .toList())
                        .compose(replies -> renewIfOutdated(node, primaryConnection, login, isRejected(replies))
                                .map(explain(replies, primary))))
                .recover(failure -> failure instanceof NodeLostException
                        ? Future.succeededFuture("the replica's agent cannot reach " + primary + ": check the network"
                                + " between the two nodes and, with TLS, the certificates")
                        : Future.failedFuture(failure))
                .eventually(primaryConnection::close);
    }

    private Future<?> renewIfOutdated(
            NodeCommands node, NodeCommands primary, ReplicationLogin login, boolean rejected) {
        Optional<Credentials> agent = options.credentials().filter(login::hasUserOf);
        if (!rejected || !settings.isManaged() || agent.isEmpty()) {
            return Future.succeededFuture();
        }
        return primary.run(List.of(RedisRequest.login(agent.get()))).compose(replies -> {
            if (replies.get(0).isError()) {
                return Future.succeededFuture();
            }
            LOG.warn("The primary rejects the node's masterauth, so it is replaced with the agent's password");
            return node.run(List.of(ReplicationLogin.renewal(agent.get())));
        });
    }

    private static boolean isRejected(List<NodeReply> replies) {
        return replies.size() > 1 && replies.get(0).isError();
    }

    private static String explain(List<NodeReply> replies, String primary) {
        if (isRejected(replies)) {
            return primary
                    + " rejects the replica's user and password: set the replica's masteruser and masterauth to credentials that "
                    + primary + " accepts";
        }
        if (replies.getLast().isError("NOAUTH")) {
            return primary + " requires a password, but the replica has none: set the replica's masterauth";
        }
        return primary
                + " accepts the replica's login, but the sync fails: check both server logs; common causes are the primary's"
                + " client-output-buffer-limit for replicas, a full disk, or a permission that the masteruser lacks";
    }
}

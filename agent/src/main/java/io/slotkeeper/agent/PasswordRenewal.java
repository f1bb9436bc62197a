package io.slotkeeper.agent;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ReplicationLogin;
import io.slotkeeper.agent.node.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls for a changed password. Open connections stay authenticated, but new connections need the new password.
 *
 * <p>The agent switches only once the node accepts the new password, because the file may change before the node does.
 * The agent also updates {@code masterauth}, so that the node can replicate from its primary. Runs on the agent's event
 * loop.
 */
final class PasswordRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordRenewal.class);

    private final Vertx vertx;
    private final NodeWatch node;
    private final Credentials credentials;
    private boolean checking;
    private String lastFailure = "";

    PasswordRenewal(Vertx vertx, NodeWatch node, Credentials credentials) {
        this.vertx = vertx;
        this.node = node;
        this.credentials = credentials;
    }

    void checkPassword() {
        if (checking) {
            return;
        }
        checking = true;
        vertx.executeBlocking(credentials.password()::readIfChanged, false)
                .compose(next -> next.map(this::switchIfAccepted).orElseGet(Future::succeededFuture))
                .onComplete(ended -> checking = false)
                .onSuccess(done -> lastFailure = "")
                .onFailure(failure -> {
                    String reason = String.valueOf(failure.getMessage());
                    if (!lastFailure.equals(reason)) {
                        lastFailure = reason;
                        LOG.warn("The agent keeps its current password: {}", reason);
                    }
                });
    }

    /** Tests the new password with {@code AUTH}. If that fails, the connection keeps its current login. */
    private Future<Void> switchIfAccepted(Secret next) {
        return node.run(RedisRequest.login(new Credentials(credentials.user(), next)))
                .compose(reply -> {
                    if (reply.isError()) {
                        return Future.failedFuture(
                                "the node rejected the new password, which will be retried: " + reply.error());
                    }
                    String previous = credentials.password().reveal();
                    credentials.password().update(next);
                    LOG.info("The password has changed; new connections log in with it");
                    if (usesAgentLogin()) {
                        updateMasterauth(previous);
                    }
                    return Future.succeededFuture();
                });
    }

    /**
     * Returns whether the agent has configured the node's login. A node that is only observed, or has been released,
     * has its own.
     */
    private boolean usesAgentLogin() {
        return node.is(nodeState -> node.settings().isConfigured(nodeState.runId()));
    }

    private void updateMasterauth(String previous) {
        ReplicationLogin.read(node)
                .compose(login -> login.hasUserOf(credentials) && login.hasPassword(previous)
                        ? node.run(List.of(ReplicationLogin.renewal(credentials)))
                        : Future.<List<NodeReply>>succeededFuture(List.of()))
                .onSuccess(replies -> replies.forEach(this::onMasterauthReply))
                .onFailure(lost -> LOG.debug(
                        "The node is unreachable; masterauth will be set when its primary rejects the old one"));
    }

    private void onMasterauthReply(NodeReply reply) {
        if (reply.isError()) {
            // Do not log the reply: it can contain the password.
            LOG.warn(
                    "The node rejected the new masterauth; set it manually, or the node cannot replicate from its primary");
        }
    }
}

package io.slotkeeper.agent;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.bus.line.Rhythm;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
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
    private static final long LOOK_MILLIS = 4 * Rhythm.AT_REST_MILLIS;

    private final Vertx vertx;
    private final NodeWatch node;
    private final NodeSettings settings;
    private final Credentials credentials;
    private boolean looking;
    private String refusal = "";
    private Optional<Rhythm> rhythm = Optional.empty();

    PasswordRenewal(Vertx vertx, NodeWatch node, NodeSettings settings, Credentials credentials) {
        this.vertx = vertx;
        this.node = node;
        this.settings = settings;
        this.credentials = credentials;
    }

    void start() {
        rhythm = Optional.of(Rhythm.join(vertx, LOOK_MILLIS, this::look));
    }

    void stop() {
        rhythm.ifPresent(Rhythm::stop);
    }

    private void look() {
        if (looking) {
            return;
        }
        looking = true;
        vertx.executeBlocking(credentials.password()::successor, false)
                .compose(next -> next.map(this::takeIfAccepted).orElseGet(Future::succeededFuture))
                .onComplete(ended -> looking = false)
                .onSuccess(done -> refusal = "")
                .onFailure(failure -> {
                    String why = String.valueOf(failure.getMessage());
                    if (!refusal.equals(why)) {
                        refusal = why;
                        LOG.warn("The agent keeps its current password: {}", why);
                    }
                });
    }

    /** Tests the new password with {@code AUTH}. If that fails, the connection keeps its current login. */
    private Future<Void> takeIfAccepted(Secret next) {
        return node.run(NodeRequests.login(new Credentials(credentials.user(), next)))
                .compose(reply -> {
                    if (reply.isError()) {
                        return Future.failedFuture(
                                "the node rejected the new password, which will be retried: " + reply.error());
                    }
                    credentials.password().become(next);
                    LOG.info("The password has changed; new connections log in with it");
                    if (usesLoginOfAgent()) {
                        tellNode();
                    }
                    return Future.succeededFuture();
                });
    }

    /**
     * Returns whether the agent has configured the node's login. A node that is only observed, or has been released,
     * has its own.
     */
    private boolean usesLoginOfAgent() {
        return node.state()
                .view()
                .filter(view -> settings.isConfigured(view.runId()))
                .isPresent();
    }

    private void tellNode() {
        node.run(NodeRequests.configSet("masterauth", credentials.password().reveal()))
                .onSuccess(this::told)
                .onFailure(lost -> LOG.debug("The node is unreachable; masterauth will be set when the node is configured"));
    }

    private void told(NodeReply reply) {
        if (reply.isError()) {
            // Do not log the reply: it can contain the password.
            LOG.warn("The node rejected the new masterauth; set it manually, or the node cannot replicate from its primary");
        }
    }
}

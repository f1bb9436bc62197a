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
 * Looks again and again whether the password has been changed: connections that are open go on without it, and the next one needs the new
 * one. It is taken once the node accepts it, since the file may change before the node does. The node is told too, so that it can copy its
 * primary. All on the agent's event loop.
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
                        LOG.warn("The password stays as it is: {}", why);
                    }
                });
    }

    /** A connection whose {@code AUTH} is refused stays logged in as it was. */
    private Future<Void> takeIfAccepted(Secret next) {
        return node.run(NodeRequests.login(new Credentials(credentials.user(), next)))
                .compose(reply -> {
                    if (reply.isError()) {
                        return Future.failedFuture(
                                "the node refuses the new one, which is tried again: " + reply.error());
                    }
                    credentials.password().become(next);
                    LOG.info("The password has changed; new connections log in with it");
                    if (usesLoginOfAgent()) {
                        tellNode();
                    }
                    return Future.succeededFuture();
                });
    }

    /** A node that is only observed, or was handed back, has its own. */
    private boolean usesLoginOfAgent() {
        return node.state()
                .view()
                .filter(view -> settings.isConfigured(view.runId()))
                .isPresent();
    }

    private void tellNode() {
        node.run(NodeRequests.configSet("masterauth", credentials.password().reveal()))
                .onSuccess(this::told)
                .onFailure(lost -> LOG.debug("The node is not there; it is told when it is configured"));
    }

    private void told(NodeReply reply) {
        if (reply.isError()) {
            // The reply can quote the value.
            LOG.warn("The node refused the new masterauth; set it by hand, or it cannot copy its primary");
        }
    }
}

package io.slotkeeper.agent.health;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.ReconnectingConnection;
import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks whether the node accepts clients at its announced address. The agent's own connection does not prove that,
 * because it may be local or predate a settings change. A new connection is tried only after a setting has changed, and
 * is retried for as long as it fails. Runs on the agent's event loop.
 */
final class AdmissionProbe implements ReconnectingConnection.Listener {
    private static final Pattern LOOPBACK = Pattern.compile("-?(127\\.[0-9.]+|::1|localhost)");

    private final Vertx vertx;
    private final AgentOptions options;
    private Optional<ReconnectingConnection> attempt = Optional.empty();
    private Optional<WriteObstacle> obstacle = Optional.empty();
    private String checkedSettings = "";
    private boolean wasAdmitted;
    private boolean loopbackOnly;

    AdmissionProbe(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Returns the result of the last attempt. */
    Optional<WriteObstacle> obstacle() {
        return obstacle;
    }

    /**
     * Starts an attempt if one is due.
     *
     * @param bind the server's {@code bind} setting
     * @param otherSettings any text that changes with the process and with the other settings that affect which clients
     *     are accepted
     */
    void check(String bind, String otherSettings) {
        String settings = bind + " " + otherSettings;
        if (attempt.isPresent() || (obstacle.isEmpty() && settings.equals(checkedSettings))) {
            return;
        }
        checkedSettings = settings;

        loopbackOnly = !LOOPBACK.matcher(options.announced().host()).matches()
                && Arrays.stream(bind.split(" ", -1)).allMatch(LOOPBACK.asMatchPredicate());
        attempt = Optional.of(new ReconnectingConnection(vertx, options.announcedAddress(), options, this));
        attempt.get().open();
    }

    @Override
    public void onConnected() {
        wasAdmitted = true;
        end(Optional.empty());
    }

    @Override
    public void onDisconnected() {
        stop();
    }

    /**
     * Behind NAT, the announced address may refuse the agent and still serve clients, so a refusal counts only with
     * further evidence.
     */
    @Override
    public void onConnectFailed(ConnectFailure failure, Throwable cause) {
        if (failure == ConnectFailure.REFUSED && (wasAdmitted || loopbackOnly)) {
            end(Optional.of(WriteObstacle.NOT_LISTENING));
        } else if (String.valueOf(cause.getMessage()).startsWith("DENIED")) {
            end(Optional.of(WriteObstacle.PROTECTED_MODE));
        } else {
            end(Optional.empty());
        }
    }

    private void end(Optional<WriteObstacle> found) {
        obstacle = found;
        stop();
    }

    void stop() {
        attempt.ifPresent(ReconnectingConnection::close);
        attempt = Optional.empty();
    }
}

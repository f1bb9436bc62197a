package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.gate.ImportGate;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveProblem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds {@code MIGRATE} requests to one target and interprets the replies. The requests contain passwords and must
 * never be logged.
 */
final class MigrateCommand {
    private static final String DATABASE = "0";
    private static final String TARGET_ERROR_PREFIX = "ERR Target instance replied with error: ";

    private final Endpoint target;
    private final Optional<Credentials> credentials;
    private String address = "";

    MigrateCommand(Endpoint target, Optional<Credentials> credentials) {
        this.target = target;
        this.credentials = credentials;
    }

    /** Must complete before a request is built. Given a name, the server would block on the lookup. */
    Future<String> resolveTarget(Vertx vertx) {
        return HostNames.SYSTEM.addressOf(vertx, target.host()).onSuccess(ip -> address = ip);
    }

    /**
     * Returns a request for keys of one slot. Keys that the target already has stay unchanged. If the target does not respond, the node is
     * blocked for at most the timeout.
     */
    RedisRequest request(List<Buffer> keys, long timeoutMillis, String... options) {
        RedisRequest request = RedisRequest.of("MIGRATE", address, Integer.toString(target.port()), "", DATABASE)
                .arg(timeoutMillis);
        Stream.of(options).forEach(request::arg);
        credentials.ifPresent(login -> {
            login.user().ifPresentOrElse(user -> request.arg("AUTH2").arg(user), () -> request.arg("AUTH"));
            request.arg(login.password().reveal());
        });
        request.arg("KEYS");
        keys.forEach(request::arg);
        return request;
    }

    /**
     * Returns the failure message for an error reply. The message starts with a {@link MoveProblem} code if
     * the operator has to intervene.
     */
    String describeError(NodeReply reply) {
        String error = reply.error();
        String targetLabel = "target " + target.host() + ":" + target.port();
        if (error.contains("OOM ")) {
            return MoveProblem.TARGET_OUT_OF_MEMORY.message(targetLabel + " has no memory for more keys");
        }
        if (error.contains("BUSYKEY")) {
            return MoveProblem.BUSY_KEY.message(targetLabel + " holds another copy of a key: " + error);
        }
        if (!error.startsWith(TARGET_ERROR_PREFIX) && CommandRefusal.isIn(error)) {
            return MoveProblem.SOURCE_REFUSES.message("the source refused MIGRATE: " + error);
        }
        if (isRefusal(error)) {
            // Report only the code: the reply to a login may quote the credentials.
            return MoveProblem.TARGET_REFUSES.message(targetLabel + " does not accept keys (" + code(error) + ")");
        }
        if (CommandRefusal.isIn(error)) {
            return MoveProblem.TARGET_REFUSES.message(targetLabel + " does not accept keys (" + error + ")");
        }
        return targetLabel + ": " + error;
    }

    /** Returns whether the connection to the target failed. It is then unknown which keys the target has received. */
    static boolean isInterruption(NodeReply reply) {
        return reply.error().contains("IOERR") && !reply.error().startsWith(TARGET_ERROR_PREFIX);
    }

    /** Returns whether the gate reports that the target's copy of the key is stale. */
    static boolean isStaleCopy(NodeReply reply) {
        return reply.error().equals(TARGET_ERROR_PREFIX + ImportGate.STALE_COPY);
    }

    private static boolean isRefusal(String error) {
        return error.contains("NOAUTH")
                || error.contains("WRONGPASS")
                || error.contains("NOPERM")
                || error.contains("invalid password")
                || error.contains("Bad data format")
                || error.contains("payload version");
    }

    private static String code(String error) {
        return error.replaceFirst("^" + TARGET_ERROR_PREFIX, "").split(" ", 2)[0];
    }
}

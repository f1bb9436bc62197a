package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.gate.ImportGate;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveProblem;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;

/** Builds {@code MIGRATE} to one node and reads what it answers. Passwords are in it: it is never logged. */
final class MigrateCommand {
    private static final String DATABASE = "0";
    private static final String TARGETS_ERROR = "ERR Target instance replied with error: ";

    private final Endpoint target;
    private final Optional<Credentials> credentials;

    MigrateCommand(Endpoint target, Optional<Credentials> credentials) {
        this.target = target;
        this.credentials = credentials;
    }

    /**
     * Moves keys, all of one slot. The node is blocked for no longer than the timeout if the target does not answer.
     */
    Request of(List<Buffer> keys, long timeoutMillis) {
        return request(keys, List.of(), timeoutMillis);
    }

    /** Copies keys, all of one slot; those that the target has stay as they are. */
    Request copyOf(List<Buffer> keys, long timeoutMillis) {
        return request(keys, List.of("COPY"), timeoutMillis);
    }

    private Request request(List<Buffer> keys, List<String> options, long timeoutMillis) {
        Request request = Request.of("MIGRATE")
                .arg(target.host())
                .arg(target.port())
                .arg("")
                .arg(DATABASE)
                .arg(timeoutMillis);
        options.forEach(request::arg);
        credentials.ifPresent(login -> {
            if (login.user().isPresent()) {
                request.arg("AUTH2")
                        .arg(login.user().get())
                        .arg(login.password().reveal());
            } else {
                request.arg("AUTH").arg(login.password().reveal());
            }
        });
        request.arg("KEYS");
        keys.forEach(request::arg);
        return request;
    }

    /** What went wrong, empty when nothing did. What people have to decide begins with the code of a {@link MoveProblem}. */
    String problem(NodeReply reply) {
        if (!reply.isError()) {
            return "";
        }
        String error = reply.error();
        String at = "target " + target.host() + ":" + target.port();
        if (error.contains("OOM ")) {
            return MoveProblem.TARGET_OUT_OF_MEMORY.say(at + " has no memory for more keys");
        }
        if (error.contains("BUSYKEY")) {
            return MoveProblem.BUSY_KEY.say(at + " holds another copy of a key: " + error);
        }
        if (!error.startsWith(TARGETS_ERROR) && CommandRefusal.isIn(error)) {
            return MoveProblem.SOURCE_REFUSES.say("the node refused MIGRATE: " + error);
        }
        if (isRefusal(error)) {
            // The answer to a login may quote it.
            return MoveProblem.TARGET_REFUSES.say(at + " does not take keys (" + code(error) + ")");
        }
        if (CommandRefusal.isIn(error)) {
            return MoveProblem.TARGET_REFUSES.say(at + " does not take keys (" + error + ")");
        }
        return at + ": " + error;
    }

    /** Whether the connection to the target failed, so that nobody knows which keys it has received. */
    static boolean isInterruption(NodeReply reply) {
        return reply.error().contains("IOERR") && !reply.error().startsWith(TARGETS_ERROR);
    }

    /** Whether the gate reports that the target's copy of the key is stale. */
    static boolean isStaleCopy(NodeReply reply) {
        return reply.error().equals(TARGETS_ERROR + ImportGate.STALE_COPY);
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
        return error.replaceFirst("^" + TARGETS_ERROR, "").split(" ", 2)[0];
    }
}

package io.slotkeeper.transfer.node;

import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** A node replied to a command with an error. */
public final class RefusedByNodeException extends IOException {
    static final Set<String> BUSY = Set.of("BUSY", "LOADING");

    private static final long serialVersionUID = 1L;

    private final String code;
    private final String command;

    /**
     * Creates the exception. The message names the command without its arguments, because one of them may be a
     * password.
     */
    public RefusedByNodeException(ShardNode node, String command, ServerReply error) {
        super(node + " refuses " + command + ": " + error.text());
        this.code = error.errorCode();
        this.command = command;
    }

    /** Creates the exception from a reply that was read as a raw line. */
    public RefusedByNodeException(ShardNode node, String command, String line) {
        this(
                node,
                command,
                ServerReply.scalar('-', line.replaceFirst("^[-+]", "").getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns whether the node refused this particular command. */
    public boolean isForCommand(String name) {
        return command.equals(name);
    }

    /**
     * Returns whether the node is running a long script or loading its data, and therefore refuses nearly all commands.
     */
    public boolean isBusy() {
        return BUSY.contains(code);
    }

    /** Returns whether the node has reached its {@code maxmemory}. */
    public boolean isOutOfMemory() {
        return code.equals("OOM");
    }

    /** Returns whether a failure is permanent, because only different credentials or permissions can fix it. */
    public static boolean isAuthError(IOException failure) {
        return failure instanceof RefusedByNodeException refused
                && Set.of("NOPERM", "NOAUTH", "WRONGPASS").contains(refused.code);
    }
}

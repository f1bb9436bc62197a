package io.slotkeeper.transfer.node;

import io.slotkeeper.resp.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** A node answered a command with an error. */
public final class RefusedByNodeException extends IOException {
    static final Set<String> BUSY = Set.of("BUSY", "LOADING");

    private static final long serialVersionUID = 1L;

    private final String code;
    private final String command;

    /** Names the command without its words: one may be a password. */
    public RefusedByNodeException(ShardNode node, String command, Answer error) {
        super(node + " refuses " + command + ": " + error.text());
        this.code = error.code();
        this.command = command;
    }

    /** The same with an answer that was read as a line. */
    public RefusedByNodeException(ShardNode node, String command, String line) {
        this(node, command, Answer.line('-', line.replaceFirst("^[-+]", "").getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether it was this command that the node refused. */
    public boolean isByCommand(String name) {
        return command.equals(name);
    }

    /** Whether the node runs a long script or loads its data, and so refuses nearly everything. */
    public boolean isBusy() {
        return BUSY.contains(code);
    }

    /** Whether the node has reached its {@code maxmemory}. */
    public boolean isFull() {
        return code.equals("OOM");
    }

    /** Whether nothing but other rights or another login helps. */
    public boolean isForGood() {
        return code.equals("NOPERM") || code.equals("NOAUTH") || code.equals("WRONGPASS");
    }
}

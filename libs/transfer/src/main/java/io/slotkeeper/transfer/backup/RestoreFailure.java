package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.Set;

/** Keys cannot be restored, and waiting does not help. */
public final class RestoreFailure extends IOException {
    private static final long serialVersionUID = 1L;
    /** Time and other nodes change nothing about them. */
    private static final Set<String> FINAL = Set.of("OOM", "NOPERM", "NOAUTH", "WRONGPASS", "ERR");

    /** In words of one's own. */
    public RestoreFailure(String message) {
        super(message);
    }

    /** A node said so. */
    public RestoreFailure(ShardNode node, Answer error) {
        super(
                error.code().equals("OOM")
                        ? node + " is full: raise its maxmemory, or give the cluster another shard"
                        : node + " refuses a key: " + error.text());
    }

    /** The command's own heap is full. */
    public static IOException of(OutOfMemoryError full) {
        return new IOException(
                "a value does not fit into the memory of this command: give it more, as by SLOTKEEPER_JAVA_OPTS=-Xmx8g",
                full);
    }

    /** Whether the server is too old for a value. */
    public static boolean isUnreadable(Answer answer) {
        return answer.isError()
                && (answer.text().contains("DUMP payload") || answer.text().contains("Bad data format"));
    }

    /** Whether this answer would come again. */
    public static boolean isFinal(Answer answer) {
        return FINAL.contains(answer.code());
    }
}

package io.slotkeeper.agent.copy;

import io.slotkeeper.resp.CommandScanner;
import io.slotkeeper.resp.KeyCommands;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/**
 * Scans a replication stream and reports which keys may have changed. A key always appears in the stream as a whole
 * argument. Every argument therefore counts as a key, unless the command is known to take a single key as its first
 * argument. This avoids the need for a complete list of commands. A value that is mistaken for a key only costs one
 * lookup of a key that does not exist.
 *
 * <p>The scanner accepts chunks of any size, and buffers only the current argument.
 */
final class ChangeScanner implements CommandScanner.Listener {
    private static final int MAX_COMMAND_NAME_BYTES = 64;

    private static final Set<String> FLUSH_COMMANDS = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");

    /**
     * Commands that never delete all keys. Any other command may be a renamed {@code FLUSHALL} if it has no argument,
     * or only one of {@link #FLUSH_MODES}.
     */
    private static final Set<String> NEVER_FLUSH_COMMANDS = Set.of("PING", "MULTI", "EXEC", "DEL", "UNLINK");

    private static final Set<String> FLUSH_MODES = Set.of("ASYNC", "SYNC");

    private static final byte[] DATABASE_0 = {'0'};

    /** Receives the changes in stream order. */
    interface Changes {
        /** Called for a key that may have changed. The argument may also be a value that was mistaken for a key. */
        void changed(byte[] key);

        /** Called when any key may have changed, for example by {@code FLUSHALL}. */
        void allChanged();

        /** Called when the stream contains a script instead of the script's writes. */
        void scriptRan();

        /**
         * Called when the node requests acknowledgements from its replicas, either for a client or because it is
         * shutting down.
         */
        void ackRequested();
    }

    private final CommandScanner scanner = new CommandScanner(this);
    private final Changes changes;
    private long scannedBytes;
    private int index;
    private String name = "";
    private boolean isSelect;
    private boolean mayDeleteAll;
    private byte[] word = {};
    private int wordLength;
    private boolean buffered;

    ChangeScanner(Changes changes) {
        this.changes = changes;
    }

    /** Returns the number of stream bytes that have been scanned. */
    long scannedBytes() {
        return scannedBytes;
    }

    /**
     * Scans the next chunk. An empty line in the stream is a keepalive.
     *
     * @throws IllegalArgumentException if the bytes are not a valid replication stream
     */
    void scan(Buffer chunk) {
        byte[] bytes = chunk.getBytes();
        int at = 0;
        try {
            while (at < bytes.length) {
                at = scanner.scan(bytes, at);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid replication stream: " + e.getMessage(), e);
        }
        scannedBytes += bytes.length;
    }

    @Override
    public void onArgumentStart(int place, long length) {
        index = place;
        buffered = index == 0 ? length <= MAX_COMMAND_NAME_BYTES : KeyCommands.mayBeKey(name, index, length);
        word = buffered ? new byte[(int) length] : word;
        wordLength = 0;
    }

    @Override
    public void onArgumentBytes(byte[] bytes, int from, int count) {
        if (buffered) {
            System.arraycopy(bytes, from, word, wordLength, count);
            wordLength += count;
        }
    }

    @Override
    public void onCommandEnd() {
        // Each argument has already been handled in onArgumentEnd.
    }

    @Override
    public void onArgumentEnd() {
        boolean last = scanner.argumentsLeft() == 0;
        if (index > 0) {
            boolean isFlushMode = index == 1 && last && mayDeleteAll && FLUSH_MODES.contains(text());
            boolean flushesSlot = index == 1 && name.equals("CLUSTER") && text().equals("FLUSHSLOT");
            if (isFlushMode || flushesSlot || (isSelect && !Arrays.equals(word, DATABASE_0))) {
                // This restarts the copy, and the new copy's checks report the exact problem.
                changes.allChanged();
            } else if (buffered && !isSelect) {
                changes.changed(word);
            }
            return;
        }
        name = text();
        isSelect = name.equals("SELECT");
        boolean deletesAll = FLUSH_COMMANDS.contains(name);
        mayDeleteAll = !KeyCommands.hasOneKey(name) && !deletesAll && !NEVER_FLUSH_COMMANDS.contains(name);
        if (deletesAll || (mayDeleteAll && last)) {
            changes.allChanged();
        } else if (name.equals("REPLCONF")) {
            changes.ackRequested();
        } else if (KeyCommands.runsScript(name)) {
            changes.scriptRan();
        }
    }

    /** The word in capitals; empty when it is too long to be kept. */
    private String text() {
        return new String(word, 0, buffered ? wordLength : 0, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }
}

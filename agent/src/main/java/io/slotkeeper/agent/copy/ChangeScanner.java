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
    private static final int LONGEST_NAME = 64;

    private static final Set<String> WHOLE_DATA_SET = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");

    /**
     * Commands that never delete all keys. Any other command may be a renamed {@code FLUSHALL} if it has no argument,
     * or only one of {@link #HOW}.
     */
    private static final Set<String> HARMLESS = Set.of("PING", "MULTI", "EXEC", "DEL", "UNLINK");

    private static final Set<String> HOW = Set.of("ASYNC", "SYNC");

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
        void confirmationWanted();
    }

    private final CommandScanner scanner = new CommandScanner(this);
    private final Changes changes;
    private long taken;
    private int index;
    private String name = "";
    private boolean selects;
    private boolean mayDeleteAll;
    private byte[] word = {};
    private int wordLength;
    private boolean kept;

    ChangeScanner(Changes changes) {
        this.changes = changes;
    }

    /** Returns the number of stream bytes that have been scanned. */
    long taken() {
        return taken;
    }

    /**
     * Scans the next chunk. An empty line in the stream is a keepalive.
     *
     * @throws IllegalArgumentException if the bytes are not a valid replication stream
     */
    void take(Buffer chunk) {
        byte[] bytes = chunk.getBytes();
        int at = 0;
        try {
            while (at < bytes.length) {
                at = scanner.scan(bytes, at);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid replication stream: " + e.getMessage(), e);
        }
        taken += bytes.length;
    }

    @Override
    public void wordBegins(int place, long length) {
        index = place;
        kept = index == 0 ? length <= LONGEST_NAME : KeyCommands.mayBeKey(name, index, length);
        word = kept ? new byte[(int) length] : word;
        wordLength = 0;
    }

    @Override
    public void part(byte[] bytes, int from, int count) {
        if (kept) {
            System.arraycopy(bytes, from, word, wordLength, count);
            wordLength += count;
        }
    }

    @Override
    public void commandEnds() {
        // Each argument has already been handled in wordEnds.
    }

    @Override
    public void wordEnds() {
        boolean last = scanner.wordsLeft() == 0;
        if (index > 0) {
            boolean how = index == 1 && last && mayDeleteAll && HOW.contains(text());
            boolean flushesSlot = index == 1 && name.equals("CLUSTER") && text().equals("FLUSHSLOT");
            if (how || flushesSlot || (selects && !Arrays.equals(word, DATABASE_0))) {
                // This restarts the copy, and the new copy's checks report the exact problem.
                changes.allChanged();
            } else if (kept && !selects) {
                changes.changed(word);
            }
            return;
        }
        name = text();
        selects = name.equals("SELECT");
        boolean deletesAll = WHOLE_DATA_SET.contains(name);
        mayDeleteAll = !KeyCommands.hasOneKey(name) && !deletesAll && !HARMLESS.contains(name);
        if (deletesAll || (mayDeleteAll && last)) {
            changes.allChanged();
        } else if (name.equals("REPLCONF")) {
            changes.confirmationWanted();
        } else if (KeyCommands.runsScript(name)) {
            changes.scriptRan();
        }
    }

    /** The word in capitals; empty when it is too long to be kept. */
    private String text() {
        return new String(word, 0, kept ? wordLength : 0, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }
}

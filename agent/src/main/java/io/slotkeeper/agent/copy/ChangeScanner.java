package io.slotkeeper.agent.copy;

import io.slotkeeper.resp.CommandScanner;
import io.slotkeeper.resp.KeyCommands;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/**
 * Reads a replication stream and tells which keys may have changed. Keys always stand in it as whole words. So that no list of
 * commands has to be complete, every word after a command's name counts as a key, unless the command is known to have one key
 * only, in front: a value that is taken for a key costs one look at a key that does not exist.
 *
 * <p>Takes the stream in chunks of any size; keeps no more of it than the word that it is in.
 */
final class ChangeScanner implements CommandScanner.Listener {
    private static final int LONGEST_NAME = 64;

    private static final Set<String> WHOLE_DATA_SET = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");

    /** All others without an argument, or with one of {@link #HOW} alone, may be the deletion of all keys under another name. */
    private static final Set<String> HARMLESS = Set.of("PING", "MULTI", "EXEC", "DEL", "UNLINK");

    private static final Set<String> HOW = Set.of("ASYNC", "SYNC");

    private static final byte[] DATABASE_0 = {'0'};

    /** Hears what the stream says, in its order. */
    interface Changes {
        /** A key may have changed, or something that is no key looks like one. */
        void changed(byte[] key);

        /** All keys may have changed. */
        void allChanged();

        /** A script stands there in place of its writes. */
        void scriptRan();

        /** The node asks its replicas how far they are: for a client, or since it wants to end. */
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

    /** How many bytes of the stream were taken in. */
    long taken() {
        return taken;
    }

    /**
     * Takes the next bytes. An empty line is a sign of life.
     *
     * @throws IllegalArgumentException if they are no replication stream
     */
    void take(Buffer chunk) {
        byte[] bytes = chunk.getBytes();
        int at = 0;
        try {
            while (at < bytes.length) {
                at = scanner.scan(bytes, at);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("no part of a replication stream: " + e.getMessage(), e);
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
        // Every word was judged when it ended.
    }

    @Override
    public void wordEnds() {
        boolean last = scanner.wordsLeft() == 0;
        if (index > 0) {
            boolean how = index == 1 && last && mayDeleteAll && HOW.contains(text());
            boolean flushesSlot = index == 1 && name.equals("CLUSTER") && text().equals("FLUSHSLOT");
            if (how || flushesSlot || (selects && !Arrays.equals(word, DATABASE_0))) {
                // A copy that begins anew says what is wrong with that.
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

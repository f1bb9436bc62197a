package io.slotkeeper.coordinator.topology;

import io.slotkeeper.resp.CommandScanner;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads commands, one at a time: arrays of bulk strings, or lines as people type them. Keeps of each no more than what may be
 * needed to answer it; values that a cluster client sends here by mistake may be large. For one connection.
 */
final class CommandReader implements CommandScanner.Listener {
    /** A longer word is cut. */
    private static final int LONGEST_WORD = 8 * 1024;
    /** Of all words; those that come later are dropped. */
    private static final int MOST_BYTES = 32 * 1024;

    private final CommandScanner scanner = new CommandScanner(this);
    private final ByteArrayOutputStream word = new ByteArrayOutputStream(32);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream(0);
    private List<String> words = new ArrayList<>();
    private int kept;
    private List<String> complete = List.of();

    /**
     * Takes bytes up to the end of a command, or all that there are.
     *
     * @return where it stopped
     * @throws IllegalArgumentException if they are no commands
     */
    int read(byte[] bytes, int from) {
        complete = List.of();
        return scanner.isBetweenCommands() && (line.size() > 0 || bytes[from] != '*')
                ? readLine(bytes, from)
                : scanner.scan(bytes, from);
    }

    /** The words of the command that has just ended, one character for each byte; none when there is no such command. */
    List<String> command() {
        return complete;
    }

    private int readLine(byte[] bytes, int from) {
        int at = from;
        while (at < bytes.length) {
            byte next = bytes[at++];
            if (next == '\n') {
                String text = line.toString(StandardCharsets.ISO_8859_1).strip();
                complete = text.isEmpty() ? List.of() : List.of(text.split("\\s+", -1));
                line.reset();
                return at;
            }
            line.write(next);
            if (line.size() > LONGEST_WORD) {
                throw new IllegalArgumentException("too big inline request");
            }
        }
        return at;
    }

    @Override
    public void wordBegins(int index, long length) {
        if (index == 0) {
            words = new ArrayList<>();
            kept = 0;
        }
        word.reset();
    }

    @Override
    public void part(byte[] bytes, int from, int count) {
        word.write(bytes, from, Math.min(count, Math.min(LONGEST_WORD - word.size(), MOST_BYTES - kept)));
    }

    @Override
    public void wordEnds() {
        if (kept < MOST_BYTES) {
            words.add(word.toString(StandardCharsets.ISO_8859_1));
            // Empty words take memory, too.
            kept += word.size() + Long.BYTES;
        }
    }

    @Override
    public void commandEnds() {
        complete = words;
        words = new ArrayList<>();
    }
}

package io.slotkeeper.coordinator.topology;

import io.slotkeeper.resp.CommandScanner;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the commands of one connection, one at a time: RESP arrays of bulk strings, or inline commands. Keeps only as
 * much of each command as a reply may need, because a cluster client may send large values here by mistake.
 */
final class CommandReader implements CommandScanner.Listener {
    /** The maximum length of an argument. Longer arguments are truncated. */
    private static final int MAX_WORD_BYTES = 8 * 1024;
    /** The maximum total size of a command's arguments. Further arguments are dropped. */
    private static final int MAX_COMMAND_BYTES = 32 * 1024;

    private final CommandScanner scanner = new CommandScanner(this);
    private final ByteArrayOutputStream word = new ByteArrayOutputStream(32);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream(0);
    private List<String> words = new ArrayList<>();
    private int kept;
    private List<String> complete = List.of();

    /**
     * Consumes bytes up to the end of a command, or all available bytes.
     *
     * @return the position of the first byte that was not consumed
     * @throws IllegalArgumentException if the bytes violate the protocol
     */
    int read(byte[] bytes, int from) {
        complete = List.of();
        return scanner.isBetweenCommands() && (line.size() > 0 || bytes[from] != '*')
                ? readLine(bytes, from)
                : scanner.scan(bytes, from);
    }

    /**
     * Returns the name and arguments of the command that has just been read, with one character per byte. The list is
     * empty if no command is complete.
     */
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
            if (line.size() > MAX_WORD_BYTES) {
                throw new IllegalArgumentException("too big inline request");
            }
        }
        return at;
    }

    @Override
    public void onArgumentStart(int index, long length) {
        if (index == 0) {
            words = new ArrayList<>();
            kept = 0;
        }
        word.reset();
    }

    @Override
    public void onArgumentBytes(byte[] bytes, int from, int count) {
        word.write(bytes, from, Math.min(count, Math.min(MAX_WORD_BYTES - word.size(), MAX_COMMAND_BYTES - kept)));
    }

    @Override
    public void onArgumentEnd() {
        if (kept < MAX_COMMAND_BYTES) {
            words.add(word.toString(StandardCharsets.ISO_8859_1));
            // Count an overhead per argument, because empty arguments also use memory.
            kept += word.size() + Long.BYTES;
        }
    }

    @Override
    public void onCommandEnd() {
        complete = words;
        words = new ArrayList<>();
    }
}

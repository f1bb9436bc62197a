package io.slotkeeper.resp;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads the commands of a replication stream or an AOF from a blocking stream, with bounded memory. Not thread-safe. */
public final class CommandStream {
    private static final int MAX_LINE_BYTES = 128;

    private final InputStream in;
    private final int maxWordBytes;
    private final long maxCommandBytes;
    private long position;

    /**
     * One command.
     *
     * @param words the name and the arguments
     * @param truncated whether words were cut or dropped because of the limits
     */
    public record Command(List<byte[]> words, boolean truncated) {
        /** Returns the name in upper case. */
        public String name() {
            return word(0).toUpperCase(Locale.ROOT);
        }

        /** Returns a word with one character per byte; empty if the command is shorter. */
        public String word(int index) {
            return index < words.size() ? new String(words.get(index), StandardCharsets.ISO_8859_1) : "";
        }

        /** Returns whether the command neither changes a key nor frames commands that do. */
        public boolean changesNoKey() {
            return Set.of("PING", "REPLCONF", "PUBLISH", "SPUBLISH", "FUNCTION", "SCRIPT")
                    .contains(name());
        }

        /** Returns whether the command may change a key in another database than the selected one. */
        public boolean crossesDatabases() {
            return name().equals("MOVE") || name().equals("COPY");
        }
    }

    /** Creates a reader for a stream, which should be buffered. */
    public CommandStream(InputStream in, int maxWordBytes, long maxCommandBytes) {
        this.in = in;
        this.maxWordBytes = maxWordBytes;
        this.maxCommandBytes = maxCommandBytes;
    }

    /** Returns the number of bytes that have been read. */
    public long position() {
        return position;
    }

    /**
     * Returns the next command, or empty at the end of the stream.
     *
     * @throws EOFException if the stream ends inside a command
     */
    public Optional<Command> next() throws IOException {
        for (int type = in.read(); type >= 0; type = in.read()) {
            position++;
            String line = readLine();
            if (type != '#') { // An annotation of an AOF
                return Optional.of(readWords(length(type == '*', line)));
            }
        }
        return Optional.empty();
    }

    private Command readWords(long count) throws IOException {
        List<byte[]> words = new ArrayList<>();
        boolean truncated = false;
        long kept = 0;
        for (long i = 0; i < count; i++) {
            String header = readLine();
            long length = length(header.startsWith("$"), header.substring(Math.min(1, header.length())));
            int keep = kept < maxCommandBytes ? (int) Math.min(length, maxWordBytes) : 0;
            byte[] word = in.readNBytes(keep);
            in.skipNBytes(length - word.length + 2);
            position += length + 2;
            truncated |= keep < length || kept >= maxCommandBytes;
            if (kept < maxCommandBytes) {
                words.add(word);
            }
            kept += keep + header.length();
        }
        return new Command(words, truncated);
    }

    private static long length(boolean hasPrefix, String digits) throws IOException {
        if (!hasPrefix
                || digits.isEmpty()
                || digits.length() > 18
                || !digits.chars().allMatch(Character::isDigit)) {
            throw new IOException("the stream does not consist of commands");
        }
        return Long.parseLong(digits);
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() > MAX_LINE_BYTES) {
                throw new EOFException("the stream ends inside a command");
            }
            line.append((char) next);
        }
        position += line.length() + 1;
        return line.toString().strip();
    }
}

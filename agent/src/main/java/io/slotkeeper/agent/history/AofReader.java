package io.slotkeeper.agent.history;

import io.slotkeeper.core.safety.AofEnd;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the commands after a history marker in the AOF of Redis 7 or later. All methods block. */
final class AofReader {
    /** A marker is written twice a second, so it is further from the end only if the agent was down. */
    private static final long MAX_SEARCH_BYTES = 256L << 20;

    private static final int CHUNK_BYTES = 1 << 16;
    private static final int MAX_NAME_BYTES = 64;
    private static final Pattern INCREMENTAL_FILE =
            Pattern.compile("^file (\\S+) seq \\d+ type i\\b", Pattern.MULTILINE);

    /** Each node frames the same writes in its own way. */
    private static final Set<String> FRAMING = Set.of("SELECT", "MULTI", "EXEC");

    /** The commands by which a server records that a key or a hash field has expired. */
    private static final Set<String> DELETIONS = Set.of("DEL", "UNLINK", "HDEL");

    private AofReader() {}

    /**
     * Returns how far the AOF goes beyond the marker. The result is empty if a rewrite has moved the marker into the base file,
     * which may hold later writes too.
     *
     * @param manifest the file that lists the AOF's parts, which are in the same directory
     * @param marker the last argument of the marker's command
     * @throws IOException if a file cannot be read, or does not consist of complete commands
     */
    static Optional<AofEnd> endAfter(Path manifest, String marker) throws IOException {
        List<Path> parts = new ArrayList<>();
        Matcher listed = INCREMENTAL_FILE.matcher(Files.readString(manifest, StandardCharsets.ISO_8859_1));
        while (listed.find()) {
            parts.add(manifest.resolveSibling(listed.group(1)));
        }
        for (int i = parts.size() - 1; i >= 0; i--) {
            OptionalLong after = findLast(parts.get(i), marker + "\r\n");
            if (after.isPresent()) {
                AofEnd end = count(parts.get(i), after.getAsLong(), AofEnd.AT_MARKER);
                for (Path later : parts.subList(i + 1, parts.size())) {
                    end = count(later, 0, end);
                }
                return Optional.of(end);
            }
        }
        return Optional.empty();
    }

    /** Returns the position that follows the last occurrence of the text. */
    private static OptionalLong findLast(Path file, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES + text.length());
            for (long end = size; end > 0 && size - end < MAX_SEARCH_BYTES; end -= CHUNK_BYTES) {
                long start = Math.max(0, end - CHUNK_BYTES);
                channel.read(chunk.clear(), start);
                int at = new String(chunk.array(), 0, chunk.position(), StandardCharsets.ISO_8859_1).lastIndexOf(text);
                if (at >= 0) {
                    return OptionalLong.of(start + at + text.length());
                }
            }
            return OptionalLong.empty();
        }
    }

    private static AofEnd count(Path file, long from, AofEnd before) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(channel.position(from)), CHUNK_BYTES);
            AofEnd end = before;
            for (int type = in.read(); type >= 0; type = in.read()) {
                String line = readLine(in);
                if (type != '#') { // An annotation, such as a timestamp
                    String name = readCommand(in, number(type == '*', line));
                    end = FRAMING.contains(name) ? end : end.followedBy(DELETIONS.contains(name));
                }
            }
            return end;
        }
    }

    /** Returns the command's name, and skips its arguments. */
    private static String readCommand(InputStream in, long words) throws IOException {
        String name = "";
        for (long i = 0; i < words; i++) {
            long length = number(in.read() == '$', readLine(in));
            if (i == 0) {
                name = readLine(in).toUpperCase(Locale.ROOT);
            } else {
                in.skipNBytes(length);
                readLine(in);
            }
        }
        return name;
    }

    private static long number(boolean hasPrefix, String digits) throws IOException {
        if (!hasPrefix
                || digits.isEmpty()
                || digits.length() > 18
                || !digits.chars().allMatch(Character::isDigit)) {
            throw new IOException("the AOF does not consist of commands");
        }
        return Long.parseLong(digits);
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() > MAX_NAME_BYTES) {
                throw new EOFException("the AOF ends inside a command");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}

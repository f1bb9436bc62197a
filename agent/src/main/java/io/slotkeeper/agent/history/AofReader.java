package io.slotkeeper.agent.history;

import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.core.safety.AofEnd;
import io.slotkeeper.resp.CommandStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** Counts the commands after a history marker in the AOF of Redis 7 or later. All methods block. */
public final class AofReader {
    /** A marker is written twice a second, so it is further from the end only if the agent was down. */
    private static final long MAX_SEARCH_BYTES = 256L << 20;

    private static final int CHUNK_BYTES = 1 << 16;
    private static final int MAX_NAME_BYTES = 64;
    private static final Pattern INCREMENTAL_FILE =
            Pattern.compile("^file (\\S+) seq \\d+ type i\\b", Pattern.MULTILINE);

    private static final Pattern BASE_FILE = Pattern.compile("^file (\\S+) seq \\d+ type b\\b", Pattern.MULTILINE);

    /** Each node frames the same writes in its own way. */
    public static final Set<String> FRAMING = Set.of("SELECT", "MULTI", "EXEC");

    /** The commands by which a server records that a key or a hash field has expired. */
    public static final Set<String> DELETIONS = Set.of("DEL", "UNLINK", "HDEL");

    private AofReader() {}

    /**
     * Returns how far the AOF goes beyond the marker. The result is empty if a rewrite has moved the marker into the base file,
     * which may hold later writes too.
     *
     * @param manifest the file that lists the AOF's parts, which are in the same directory
     * @param marker the last argument of the marker's command
     * @param bytes the size of all parts that the server has reported. What it has appended since is ignored
     * @throws IOException if a file cannot be read, or does not consist of complete commands
     */
    static Optional<AofEnd> endAfter(Path manifest, String marker, long bytes) throws IOException {
        List<Path> parts = incrementalFiles(manifest);
        for (int i = parts.size() - 1; i >= 0; i--) {
            OptionalLong at = findLast(parts.get(i), marker + "\r\n", Long.MAX_VALUE);
            if (at.isPresent()) {
                long from = at.getAsLong() + marker.length() + 2;
                long left = bytes - from - sizeOf(listed(manifest, BASE_FILE)) - sizeOf(parts.subList(0, i));
                Counter counter = new Counter();
                for (Path part : parts.subList(i, parts.size())) {
                    left -= counter.read(part, from, left);
                    from = 0;
                }
                return Optional.of(new AofEnd(counter.writes, counter.uncertain));
            }
        }
        return Optional.empty();
    }

    private static long sizeOf(List<Path> files) throws IOException {
        long bytes = 0;
        for (Path file : files) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /** Returns the path of the manifest as the server sees it, given the reply to {@code CONFIG GET *append*}. */
    public static String manifestOf(ServerProcess process, Map<String, String> settings) {
        return Path.of(
                        process.directory(),
                        settings.getOrDefault("appenddirname", ""),
                        settings.get("appendfilename") + ".manifest")
                .toString();
    }

    /** Returns the parts of an AOF that consist of commands, oldest first. */
    public static List<Path> incrementalFiles(Path manifest) throws IOException {
        return listed(manifest, INCREMENTAL_FILE);
    }

    private static List<Path> listed(Path manifest, Pattern type) throws IOException {
        return type.matcher(Files.readString(manifest, StandardCharsets.ISO_8859_1))
                .results()
                .map(listed -> manifest.resolveSibling(listed.group(1)))
                .toList();
    }

    /** Returns the position of the last occurrence of the text that starts before the given position. */
    public static OptionalLong findLast(Path file, String text, long before) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long size = Math.min(before, channel.size());
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES + text.length());
            for (long end = size; end > 0 && size - end < MAX_SEARCH_BYTES; end -= CHUNK_BYTES) {
                long start = Math.max(0, end - CHUNK_BYTES);
                channel.read(chunk.clear(), start);
                int at = new String(chunk.array(), 0, chunk.position(), StandardCharsets.ISO_8859_1)
                        .lastIndexOf(text, (int) (end - start) - 1);
                if (at >= 0) {
                    return OptionalLong.of(start + at);
                }
            }
            return OptionalLong.empty();
        }
    }

    /** A new process writes {@code SELECT} first, so only the deletions between that and the end can be its own. */
    private static final class Counter {

        long writes;
        long uncertain;
        private boolean selected;

        /** Counts the commands that start within the limit, and returns their bytes. */
        long read(Path file, long from, long limit) throws IOException {
            try (FileChannel channel = FileChannel.open(file)) {
                InputStream in = new BufferedInputStream(Channels.newInputStream(channel.position(from)), CHUNK_BYTES);
                CommandStream commands = new CommandStream(in, MAX_NAME_BYTES, 1);
                while (commands.position() < limit) {
                    Optional<CommandStream.Command> command = commands.next();
                    if (command.isEmpty()) {
                        break;
                    }
                    count(command.get().name());
                }
                return commands.position();
            }
        }

        private void count(String name) {
            if (FRAMING.contains(name)) {
                selected |= name.equals("SELECT");
            } else if (selected && DELETIONS.contains(name)) {
                uncertain++;
            } else {
                writes += uncertain + 1;
                uncertain = 0;
                selected = false;
            }
        }
    }
}

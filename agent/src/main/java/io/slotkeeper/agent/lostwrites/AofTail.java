package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.history.AofReader;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.ProcessFiles;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.resp.CommandStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Copies the end of the AOF of a former primary whose backlog cannot be read. All methods block. */
final class AofTail {
    /** How far to go back if the successor's last marker is not known yet. Markers are half a second apart. */
    private static final int MARKERS_BACK = 8;

    private AofTail() {}

    /**
     * Copies the commands from a history marker on.
     *
     * @param received the offset of the last marker that the successor has; -1 if unknown
     * @param restarted whether the process has started after it has served
     */
    static Tail copy(
            BlockingNode node,
            Store store,
            ProcessFiles files,
            ServerProcess process,
            String stream,
            long received,
            boolean restarted)
            throws IOException {
        Map<String, String> settings =
                node.run(RedisRequest.configGet("*append*")).fields();
        if (!"yes".equals(settings.get("appendonly")) || !settings.containsKey("appenddirname")) {
            return Tail.unreadable("the server has " + (restarted ? "restarted" : "become a replica")
                    + " without an AOF of Redis 7 or later");
        }
        List<Path> parts = AofReader.incrementalFiles(files.resolve(AofReader.manifestOf(process, settings)));
        if (parts.isEmpty()) {
            return Tail.unreadable("the AOF has been rewritten");
        }
        Path file = parts.getLast();
        long size = Files.size(file);
        Start start = findStart(file, size, Math.max(0, size - store.room() / 4), stream, received);
        try (FileChannel channel = FileChannel.open(file);
                OutputStream out = store.create(store.commands())) {
            Tail.copy(Channels.newInputStream(channel.position(start.bytes())), out, size - start.bytes());
        }
        if (restarted) {
            InfoReply stats = node.info("stats");
            removeLastDeletions(
                    store.commands(),
                    stats.number("expired_keys", 0)
                            + stats.number("expired_subkeys", 0)
                            + stats.number("evicted_keys", 0));
        }
        boolean complete = !restarted || "always".equals(settings.get("appendfsync"));
        return new Tail(
                true,
                start.position(),
                -1,
                OptionalInt.of(0),
                "only the end of the AOF could be read",
                complete ? List.of() : List.of("without appendfsync always, the AOF may lack the last writes"));
    }

    /** Removes what the restarted process has appended. It is fenced, so it only deletes, and it counts what has expired or was evicted. */
    static void removeLastDeletions(Path commands, long count) throws IOException {
        Scan whole = scan(commands, Long.MAX_VALUE);
        long removed = Math.min(count, whole.deletionsAtEnd());
        if (removed > 0) {
            try (FileChannel channel = FileChannel.open(commands, StandardOpenOption.WRITE)) {
                channel.truncate(scan(commands, whole.deletions() - removed).bytes());
            }
        }
    }

    private record Scan(long bytes, long deletions, long deletionsAtEnd) {}

    /** Reads commands until one more deletion would exceed the maximum. */
    private static Scan scan(Path file, long maxDeletions) throws IOException {
        Scan seen = new Scan(0, 0, 0);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            CommandStream commands = new CommandStream(in, 16, 1);
            for (var next = commands.next(); next.isPresent(); next = commands.next()) {
                int deletes = AofReader.DELETIONS.contains(next.get().name()) ? 1 : 0;
                if (seen.deletions() + deletes > maxDeletions) {
                    break;
                }
                boolean continues =
                        deletes > 0 || AofReader.FRAMING.contains(next.get().name());
                seen = new Scan(
                        commands.position(),
                        seen.deletions() + deletes,
                        continues ? seen.deletionsAtEnd() + deletes : 0);
            }
            return seen;
        } catch (EOFException cutCommand) {
            return seen;
        }
    }

    /**
     * Where a copy starts.
     *
     * @param bytes the distance from the start of the file
     * @param position see {@link Tail#start}; {@link Long#MAX_VALUE} if no marker is in reach
     */
    record Start(long bytes, long position) {}

    /** Goes back from marker to marker, but not before {@code limit}, which is a distance from the start of the file. */
    static Start findStart(Path file, long size, long limit, String stream, long received) throws IOException {
        Start start = new Start(size, Long.MAX_VALUE);
        for (int markers = 1; start.bytes() > limit; markers++) {
            long marker =
                    AofReader.findLast(file, Tail.MARKER_START, start.bytes()).orElse(-1);
            if (marker < limit) {
                // The commands before the file's first marker are older than that marker.
                return limit == 0 ? new Start(0, start.position() - (markers == 1 ? 0 : 1)) : start;
            }
            // A marker that does not name the stream was written before the stream began.
            start = new Start(marker, offsetAt(file, marker, stream).orElse(0));
            if (start.position() <= Math.max(0, received) || (received < 0 && markers == MARKERS_BACK)) {
                break;
            }
        }
        return start;
    }

    private static OptionalLong offsetAt(Path file, long position, String stream) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return new CommandStream(
                            new BufferedInputStream(Channels.newInputStream(channel.position(position))), 4096, 8192)
                    .next()
                    .map(command -> offsetOf(command, stream))
                    .orElse(OptionalLong.empty());
        }
    }

    /** Returns the offset in the stream that a command records, if it is a history marker. */
    static OptionalLong offsetOf(CommandStream.Command command, String stream) {
        return command.name().equals("FUNCTION") ? offsetIn(command.word(3), stream) : OptionalLong.empty();
    }

    /** Returns the offset that the text of a history marker has for a stream. */
    static OptionalLong offsetIn(String history, String stream) {
        return ReplicationHistory.parse(history).points().stream()
                .filter(point -> stream.startsWith(point.idPrefix()))
                .mapToLong(ReplicationHistory.Point::offset)
                .max();
    }
}

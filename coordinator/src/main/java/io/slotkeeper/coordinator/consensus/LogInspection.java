package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.InterruptedRenames;
import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the snapshots and log segments before Ratis recovers from them. Everything that was acknowledged must be
 * present: every snapshot and entry must be intact, and the entries must be contiguous and reach at least the
 * watermark.
 *
 * <p>Only the end of the open segment may be torn. A record that was being written when the process died is truncated,
 * provided that it is beyond the watermark and no valid entry follows it. Any other damage is fatal. An instance is
 * used once, and blocks.
 */
final class LogInspection {
    private static final Logger LOG = LoggerFactory.getLogger(LogInspection.class);
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");

    private final Path group;
    private final long watermark;
    private long lastIndex = -1;
    private long lastTerm = -1;
    private long lastConfigurationIndex = -1;

    /** A segment file with the index range from its name. {@code last} is -1 for an open segment. */
    private record Segment(Path file, long first, long last) {
        boolean open() {
            return last < 0;
        }
    }

    LogInspection(Path group, long watermark) {
        this.group = group;
        this.watermark = watermark;
    }

    /**
     * Runs all checks.
     *
     * @throws DataDirectoryException at the first problem
     */
    void run() throws IOException {
        requireDirectory(group);
        InterruptedRenames.repair(group);
        inspectSnapshots();
        long snapshotIndex = lastIndex;
        List<Segment> segments = segments();
        for (Segment segment : segments) {
            inspect(segment);
        }
        if (lastIndex < watermark) {
            throw DataDirectoryException.damaged(
                    group.resolve("current"),
                    "ends at entry " + lastIndex + ", but entry " + watermark + " had been applied");
        }
        inspectConfiguration(snapshotIndex);
        inspectMetadata(!segments.isEmpty() || lastIndex >= 0);
        // Ratis assumes that everything it reads has been flushed, including data that a killed process wrote without
        // flushing.
        Fsync.tree(group);
    }

    private void inspectSnapshots() throws IOException {
        Path directory = group.resolve("sm");
        if (!Files.isDirectory(directory)) {
            return;
        }
        for (Path file : list(directory)) {
            Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
            if (name.matches()) {
                SnapshotFile.read(file);
                requireDigest(file);
                lastIndex = Math.max(lastIndex, Long.parseLong(name.group(2)));
                lastTerm = Math.max(lastTerm, Long.parseLong(name.group(1)));
            }
        }
    }

    private static void requireDigest(Path snapshot) throws IOException {
        try {
            SnapshotFile.verifyDigest(snapshot);
        } catch (IOException e) {
            throw DataDirectoryException.damaged(snapshot, "does not match its .md5 file (" + e.getMessage() + ")", e);
        }
    }

    private List<Segment> segments() throws IOException {
        Path directory = group.resolve("current");
        requireDirectory(directory);
        List<Segment> segments = new ArrayList<>();
        for (Path file : list(directory)) {
            Matcher closed = CLOSED.matcher(file.getFileName().toString());
            Matcher open = OPEN.matcher(file.getFileName().toString());
            if (closed.matches()) {
                segments.add(new Segment(file, Long.parseLong(closed.group(1)), Long.parseLong(closed.group(2))));
            } else if (open.matches()) {
                segments.add(new Segment(file, Long.parseLong(open.group(1)), -1));
            }
        }
        segments.sort(Comparator.comparingLong(Segment::first));
        return segments;
    }

    private void inspect(Segment segment) throws IOException {
        if (segment.first() > lastIndex + 1) {
            throw DataDirectoryException.damaged(
                    segment.file(),
                    "begins at entry " + segment.first() + ", but the entries before it end at " + lastIndex);
        }
        SegmentScan scan = SegmentScan.of(segment.file(), segment.first());
        if (segment.open() && scan.isUnwritten() && lastIndex >= watermark) {
            LOG.warn(
                    "Deleting {}, which was created but never written, probably because the disk was full.",
                    segment.file());
            Files.delete(segment.file());
            return;
        }
        if (!segment.open() && scan.problem().isEmpty() && scan.lastIndex() != segment.last()) {
            throw DataDirectoryException.damaged(segment.file(), "ends at entry " + scan.lastIndex());
        }
        if (!scan.problem().isEmpty()) {
            truncateTornEnd(segment, scan);
        }
        if (segment.open() && scan.lastIndex() >= segment.first() && scan.lastIndex() < lastIndex) {
            close(segment, scan);
        }
        lastIndex = Math.max(lastIndex, scan.lastIndex());
        lastTerm = Math.max(lastTerm, scan.lastTerm());
        lastConfigurationIndex = Math.max(lastConfigurationIndex, scan.lastConfigurationIndex());
    }

    /** On a full disk, Ratis replaces its copy of the configuration with an empty file. It reads a configuration from the log again. */
    private void inspectConfiguration(long snapshotIndex) throws IOException {
        Path file = group.resolve("current").resolve("raft-meta.conf");
        if (Files.exists(file) && Files.size(file) == 0) {
            if (lastConfigurationIndex <= snapshotIndex) {
                throw DataDirectoryException.damaged(file, "is empty");
            }
            LOG.warn("Deleting {}, which is empty, probably because the disk was full. The log has its content.", file);
            Files.delete(file);
        }
    }

    /**
     * Closes an open segment that ends before a snapshot from the leader. Ratis purges only closed segments, and cannot
     * append after the gap.
     */
    private static void close(Segment segment, SegmentScan scan) throws IOException {
        Files.move(segment.file(), segment.file().resolveSibling("log_" + segment.first() + "-" + scan.lastIndex()));
    }

    private void truncateTornEnd(Segment segment, SegmentScan scan) throws IOException {
        boolean lost = Math.max(lastIndex, scan.lastIndex()) < watermark;
        if (!segment.open() || lost || !scan.hasTornEnd()) {
            throw DataDirectoryException.damaged(segment.file(), scan.problem());
        }
        LOG.warn(
                "{} {}. Truncating this record: it was being written when the process died, and was never acknowledged.",
                segment.file(),
                scan.problem());
        try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            channel.truncate(scan.validLength());
            channel.force(true);
        }
    }

    /**
     * Checks the stored term against the log. A term that went back would let this coordinator vote twice in one term.
     */
    private void inspectMetadata(boolean hasEntries) throws IOException {
        Path file = VoteFile.in(group);
        if (!Files.exists(file)) {
            if (hasEntries) {
                throw DataDirectoryException.damaged(file, "is missing");
            }
            return;
        }
        Properties metadata = new Properties();
        try (InputStream in = new FileInputStream(file.toFile())) {
            metadata.load(in);
            long term = Long.parseLong(metadata.getProperty("term", ""));
            if (term < lastTerm) {
                throw DataDirectoryException.damaged(
                        file, "contains term " + term + ", but the log has entries of term " + lastTerm);
            }
        } catch (IllegalArgumentException e) {
            throw DataDirectoryException.damaged(file, "has no readable term", e);
        }
    }

    private static void requireDirectory(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw DataDirectoryException.damaged(directory, "is missing");
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}

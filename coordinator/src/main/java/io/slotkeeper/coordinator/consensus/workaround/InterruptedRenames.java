package io.slotkeeper.coordinator.consensus.workaround;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores the names of Ratis files that a crash has left under temporary names. Stateless; methods block. */
public final class InterruptedRenames {
    private static final Logger LOG = LoggerFactory.getLogger(InterruptedRenames.class);

    private record Vote(long term, boolean cast) {
        boolean isAfter(Vote other) {
            return term > other.term || (term == other.term && cast && !other.cast);
        }
    }

    private InterruptedRenames() {}

    /** Completes the renames in the directory of a Raft group. Call it before Ratis reads the directory. */
    public static void repair(Path group) throws IOException {
        keepNewestVote(VoteFile.in(group));
        restoreSnapshots(group.resolve("sm"));
    }

    /**
     * Completes the rename of a newer vote file. Ratis flushes a vote and grants it before the rename is durable, and
     * would delete the temporary file at startup.
     */
    private static void keepNewestVote(Path file) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        Optional<Vote> written = read(temporary);
        if (written.isPresent() && read(file).filter(written.get()::isAfter).isPresent()) {
            rename(temporary, file);
        }
    }

    /** Reads a vote file. Returns empty if the file is missing or incomplete. */
    private static Optional<Vote> read(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        try {
            Properties lines = new Properties();
            lines.load(new StringReader(text));
            long term = Long.parseLong(lines.getProperty("term", ""));
            return Optional.ofNullable(lines.getProperty("votedFor"))
                    .filter(candidate -> text.endsWith("\n"))
                    .map(candidate -> new Vote(term, !candidate.isEmpty()));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Restores the snapshot directory. Ratis renames it to a timestamped name before it installs the leader's snapshot,
     * and a crash can prevent that installation.
     */
    private static void restoreSnapshots(Path snapshots) throws IOException {
        if (Files.exists(snapshots)) {
            return;
        }
        try (Stream<Path> siblings = Files.list(snapshots.getParent())) {
            Optional<Path> renamed = siblings.filter(path -> path.toString().startsWith(snapshots + ".tmp"))
                    .max(Comparator.naturalOrder());
            if (renamed.isPresent()) {
                rename(renamed.get(), snapshots);
            }
        }
    }

    private static void rename(Path from, Path to) throws IOException {
        LOG.warn("Renaming {}, which a crash left behind, to {}.", from, to.getFileName());
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }
}

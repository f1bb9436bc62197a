package io.slotkeeper.coordinator.consensus.workaround;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which Ratis keeps the term and the vote. It writes a new one at each election, and moves that over the old one even when it
 * could not write a byte. Only the running server knows its term then, and a coordinator that has forgotten it must never vote again. So a
 * second file has its room in advance, and takes the place of an empty one when the log is closed. Methods block.
 */
public final class VoteFile {
    private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
    private static final String RESERVE = "spare-vote";
    private static final int RESERVE_BYTES = 1024;

    private final Path file;
    private final Path reserve;

    private VoteFile(Path file, Path reserve) {
        this.file = file;
        this.reserve = reserve;
    }

    /** Where it is in Ratis's directory of a group. */
    public static Path in(Path group) {
        return group.resolve("current").resolve("raft-meta");
    }

    /** Takes the room, in the root of the data directory. */
    public static VoteFile withReserve(Path root, Path group) throws IOException {
        Path reserve = root.resolve(RESERVE);
        Files.write(reserve, new byte[RESERVE_BYTES]);
        return new VoteFile(in(group), reserve);
    }

    /** Ratis goes on without it, and the disk may have room again before anybody has seen it full. */
    public void requireWhole() throws IOException {
        if (isEmptied()) {
            throw new IOException("the term and the vote could not be written");
        }
    }

    /**
     * Only once the server is closed. It does not tell whom it has voted for; a vote for itself keeps it from giving another in that term.
     *
     * @param term the last that the server knew
     * @param self its name in the group
     */
    public void restoreIfEmptied(long term, String self) {
        try {
            if (isEmptied()) {
                overwriteReserve(term, self);
                Files.move(reserve, file, StandardCopyOption.ATOMIC_MOVE);
                LOG.warn("{} was left empty, as on a full disk; it has term {} again.", file, term);
            }
        } catch (IOException e) {
            LOG.error("{} is empty, and term {} cannot be written to it: {}", file, term, e.toString());
        }
    }

    private boolean isEmptied() throws IOException {
        return Files.exists(file) && Files.size(file) == 0;
    }

    /** In place: a file that is cut off first gives its room away. */
    private void overwriteReserve(long term, String votedFor) throws IOException {
        Properties vote = new Properties();
        vote.setProperty("term", Long.toString(term));
        vote.setProperty("votedFor", votedFor);
        StringWriter text = new StringWriter();
        vote.store(text, null);
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        Files.write(reserve, bytes, StandardOpenOption.WRITE);
        try (FileChannel channel = FileChannel.open(reserve, StandardOpenOption.WRITE)) {
            channel.truncate(bytes.length).force(true);
        }
    }
}

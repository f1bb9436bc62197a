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
 * Protects the file in which Ratis stores the current term and vote.
 *
 * <p>Ratis writes a new file at each election, and renames it over the old file even if no byte could be written. Only
 * the running server knows the term then, and a coordinator that has lost its term must never vote again. This class
 * therefore preallocates a reserve file, which replaces an empty vote file when the log is closed. Methods block.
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

    /** Returns the path of the vote file in Ratis's directory for a group. */
    public static Path in(Path group) {
        return group.resolve("current").resolve("raft-meta");
    }

    /** Preallocates the reserve file in the root of the data directory. */
    public static VoteFile withReserve(Path root, Path group) throws IOException {
        Path reserve = root.resolve(RESERVE);
        Files.write(reserve, new byte[RESERVE_BYTES]);
        return new VoteFile(in(group), reserve);
    }

    /**
     * Fails if the vote file is empty. Ratis keeps running without the file, and the disk may have free space again
     * before the disk check sees it full.
     */
    public void requireNotEmpty() throws IOException {
        if (isEmptied()) {
            throw new IOException("the Raft term and vote could not be written");
        }
    }

    /**
     * Restores an empty vote file. Call it only after the server is closed. The server does not expose whom it voted
     * for, so the file records a vote for itself, which prevents a second vote in that term.
     *
     * @param term the last term that the server knew
     * @param self the server's name in the group
     */
    public void restoreIfEmptied(long term, String self) {
        try {
            if (isEmptied()) {
                overwriteReserve(term, self);
                Files.move(reserve, file, StandardCopyOption.ATOMIC_MOVE);
                LOG.warn("{} was empty, probably because the disk was full; restored term {}.", file, term);
            }
        } catch (IOException e) {
            LOG.error("{} is empty, and term {} cannot be written to it: {}", file, term, e.toString());
        }
    }

    private boolean isEmptied() throws IOException {
        return Files.exists(file) && Files.size(file) == 0;
    }

    /** Overwrites the reserve in place, because truncating it first would release its disk space. */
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

package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.StateCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Reads and writes snapshot files, which are also the format of backups. A file consists of an 8-byte magic number, the encoded state, and a 4-byte CRC-32C
 * of both. Stateless; methods block.
 */
public final class SnapshotFile {
    private static final long MAGIC = 0x534c_4f54_534e_4150L; // "SLOTSNAP"

    private SnapshotFile() {}

    /** Writes a snapshot atomically: the file is either complete and flushed, or absent. */
    static void write(Path file, ClusterState state) throws IOException {
        Fsync.replace(file, encode(state));
    }

    /** Returns the content of a file with this state. */
    public static byte[] encode(ClusterState state) {
        byte[] encoded = StateCodec.encode(state);
        ByteBuffer content = ByteBuffer.allocate(Long.BYTES + encoded.length + Integer.BYTES);
        content.putLong(MAGIC).put(encoded);
        return content.putInt(checksum(content.array(), content.position())).array();
    }

    /**
     * Reads a snapshot.
     *
     * @throws DataDirectoryException if the file is not in the format of {@link #write}
     */
    static ClusterState read(Path file) throws IOException {
        return decode(file, Files.readAllBytes(file));
    }

    /** Like {@link #read}, for bytes that are already in memory. {@code file} is used in error messages. */
    public static ClusterState decode(Path file, byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end < Long.BYTES || ByteBuffer.wrap(bytes).getLong() != MAGIC) {
            throw DataDirectoryException.damaged(file, "is not a Slotkeeper snapshot");
        }
        if (ByteBuffer.wrap(bytes, end, Integer.BYTES).getInt() != checksum(bytes, end)) {
            throw DataDirectoryException.damaged(file, "does not match its checksum");
        }
        try {
            return StateCodec.decode(Arrays.copyOfRange(bytes, Long.BYTES, end));
        } catch (LaterReleaseException e) {
            throw DataDirectoryException.fromLaterRelease(file, e);
        } catch (MalformedEncodingException e) {
            throw DataDirectoryException.damaged(file, "cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Checks a snapshot that passed {@link #read} against the MD5 file that Ratis requires next to it. The MD5 file is
     * written after the snapshot, so this method creates it if it is missing or empty.
     *
     * @throws IOException if the digest does not match
     */
    static void verifyDigest(Path file) throws IOException {
        if (MD5FileUtil.getDigestFileForFile(file.toFile()).length() == 0) {
            MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        }
        MD5FileUtil.verifySavedMD5(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
    }

    /** Writes the initial snapshot of a group at index 1, together with the MD5 file that Ratis requires. */
    static void writeFirst(Path directory, long term, ClusterState state) throws IOException {
        Path file = directory.resolve(SimpleStateMachineStorage.getSnapshotFileName(term, 1));
        write(file, state);
        MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}

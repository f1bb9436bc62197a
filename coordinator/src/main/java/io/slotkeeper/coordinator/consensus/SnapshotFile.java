package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.StateCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/** A snapshot on disk: 8 bytes magic, the encoded state, 4 bytes CRC-32C of all before. Stateless; methods block. */
final class SnapshotFile {
    private static final long MAGIC = 0x534c_4f54_534e_4150L; // "SLOTSNAP"

    private SnapshotFile() {}

    /** Writes a snapshot so that it is either there whole, on disk, or not at all. */
    static void write(Path file, ClusterState state) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(encode(state));
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                channel.write(content);
            }
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    static byte[] encode(ClusterState state) {
        byte[] encoded = StateCodec.encode(state);
        ByteBuffer content = ByteBuffer.allocate(Long.BYTES + encoded.length + Integer.BYTES);
        content.putLong(MAGIC).put(encoded);
        return content.putInt(checksum(content.array(), content.position())).array();
    }

    /**
     * Reads a snapshot.
     *
     * @throws DataDirectoryException if it is not what {@link #write} wrote
     */
    static ClusterState read(Path file) throws IOException {
        return decode(file, Files.readAllBytes(file));
    }

    /** As {@link #read}, of a file by that name. */
    static ClusterState decode(Path file, byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end < Long.BYTES || ByteBuffer.wrap(bytes).getLong() != MAGIC) {
            throw DataDirectoryException.damaged(file, "is no snapshot of Slotkeeper");
        }
        if (ByteBuffer.wrap(bytes, end, Integer.BYTES).getInt() != checksum(bytes, end)) {
            throw DataDirectoryException.damaged(file, "does not match its checksum");
        }
        try {
            return StateCodec.decode(Arrays.copyOfRange(bytes, Long.BYTES, end));
        } catch (LaterReleaseException e) {
            throw DataDirectoryException.later(file, e);
        } catch (MalformedEncodingException e) {
            throw DataDirectoryException.damaged(file, "cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Checks a snapshot that {@link #read} takes against the digest file that Ratis wants beside it. That is written after the snapshot, and
     * is written now if it never was.
     *
     * @throws IOException if it is another
     */
    static void verifyDigest(Path file) throws IOException {
        if (MD5FileUtil.getDigestFileForFile(file.toFile()).length() == 0) {
            MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        }
        MD5FileUtil.verifySavedMD5(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
    }

    /** Writes the first snapshot of a group, of its first entry, with the digest that Ratis wants beside it. */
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

package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Stores the highest applied index, so that a log that has lost its last entries can be distinguished from a log that
 * never had them.
 *
 * <p>The value is written after each record is applied and before any listener is notified. The write is not flushed:
 * it survives a process crash, and after a power loss the value can only be too low. Not thread-safe.
 */
final class Watermark implements AutoCloseable {
    static final String FILE = "watermark";
    static final long NONE = -1;
    private static final int LENGTH = Long.BYTES + Integer.BYTES;

    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(LENGTH);
    private long value;

    private Watermark(FileChannel channel, long value) {
        this.channel = channel;
        this.value = value;
    }

    static void create(Path directory) throws IOException {
        byte[] content =
                ByteBuffer.allocate(LENGTH).putLong(NONE).putInt(checksum(NONE)).array();
        Fsync.write(directory.resolve(FILE), content);
    }

    static Watermark open(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            throw DataDirectoryException.damaged(file, "is missing");
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        if (content.remaining() != LENGTH) {
            throw DataDirectoryException.damaged(file, "has " + content.remaining() + " bytes instead of " + LENGTH);
        }
        long value = content.getLong();
        if (content.getInt() != checksum(value)) {
            throw DataDirectoryException.damaged(file, "does not match its checksum");
        }
        return new Watermark(FileChannel.open(file, StandardOpenOption.WRITE), value);
    }

    long value() {
        return value;
    }

    void advance(long index) {
        if (index <= value) {
            return;
        }
        value = index;
        try {
            buffer.clear();
            buffer.putLong(index).putInt(checksum(index)).flip();
            channel.write(buffer, 0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the watermark", e);
        }
    }

    private static int checksum(long value) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(value).flip());
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;

/** The body of one request, in memory or in a temporary file. One thread fills it, and then others read it. */
abstract class S3Part implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(S3Part.class);

    /** A fifth of the file system stays free for others, but no more than this. */
    private static final long MAX_RESERVED_BYTES = 20L << 30;

    private int size;

    /** Returns a part in memory. Closing it runs {@code onClose} once. */
    static S3Part inMemory(int capacity, Runnable onClose) {
        byte[] content = new byte[capacity];
        AtomicBoolean closed = new AtomicBoolean();
        return new S3Part() {
            @Override
            void store(ByteBuffer bytes, int position) {
                bytes.get(content, position, bytes.remaining());
            }

            @Override
            int load(ByteBuffer bytes, int position) {
                int count = bytes.remaining();
                bytes.put(content, position, count);
                return count;
            }

            @Override
            public void close() {
                if (!closed.getAndSet(true)) {
                    onClose.run();
                }
            }
        };
    }

    /** Returns a part in a file that disappears with the process; empty if the directory lacks the space or cannot be used. */
    static Optional<S3Part> inFile(Path directory, int capacity) {
        try {
            FileStore store = Files.getFileStore(directory);
            if (store.getUsableSpace() - capacity < Math.min(store.getTotalSpace() / 5, MAX_RESERVED_BYTES)) {
                return Optional.empty();
            }
            return Optional.of(inFile(FileChannel.open(
                    Files.createTempFile(directory, "slotkeeper-backup", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)));
        } catch (IOException e) {
            LOG.debug("Cannot buffer a part in {}", directory, e);
            return Optional.empty();
        }
    }

    private static S3Part inFile(FileChannel file) {
        return new S3Part() {
            @Override
            void store(ByteBuffer bytes, int position) throws IOException {
                for (int done = 0; bytes.hasRemaining(); ) {
                    done += file.write(bytes, position + done);
                }
            }

            @Override
            int load(ByteBuffer bytes, int position) throws IOException {
                return file.read(bytes, position);
            }

            @Override
            public void close() {
                try {
                    file.close();
                } catch (IOException e) {
                    LOG.debug("Cannot close the file of a part", e);
                }
            }
        };
    }

    abstract void store(ByteBuffer bytes, int position) throws IOException;

    abstract int load(ByteBuffer bytes, int position) throws IOException;

    @Override
    public abstract void close();

    final void append(byte[] bytes, int offset, int length) throws IOException {
        store(ByteBuffer.wrap(bytes, offset, length), size);
        size += length;
    }

    final int size() {
        return size;
    }

    /** Returns the Content-MD5 header, the one integrity check that every S3-compatible server supports. */
    final String md5() throws IOException {
        MessageDigest digest = md5Digest();
        open(() -> {}).transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return Base64.getEncoder().encodeToString(digest.digest());
    }

    /** Returns a body that the SDK can read several times. */
    final RequestBody body(Runnable onProgress) {
        return RequestBody.fromContentProvider(() -> open(onProgress), size, "application/octet-stream");
    }

    private InputStream open(Runnable onProgress) {
        return new BulkInput() {
            private int position;

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                onProgress.run();
                if (position == size) {
                    return -1;
                }
                int count = load(ByteBuffer.wrap(bytes, offset, Math.min(length, size - position)), position);
                position += count;
                return count;
            }
        };
    }

    private static MessageDigest md5Digest() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime has no MD5", e);
        }
    }
}

package io.slotkeeper.transfer.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a backup as a ZIP archive to a stream. The RDBs of all shards arrive at the same time, so each is stored as a
 * series of entries. A truncated archive lacks the ZIP directory and cannot be mistaken for a backup.
 */
public final class ArchiveTarget implements BackupTarget {
    private static final int TOTAL_BUFFER_BYTES = 32 << 20;
    private static final int MIN_PART_BYTES = 64 << 10;
    private static final int MAX_PART_BYTES = 4 << 20;

    private final ZipOutputStream out;
    /** The lock is fair, because a node drops the connection if its RDB is not read for {@code repl-timeout}. */
    private final ReentrantLock writing = new ReentrantLock(true);

    private final AtomicInteger attempts = new AtomicInteger();

    /** Writes to a stream, and closes it when the backup is complete. */
    public ArchiveTarget(OutputStream stream) {
        this.out = new ZipOutputStream(new BufferedOutputStream(stream));
        // The server has already compressed the values.
        out.setMethod(ZipOutputStream.STORED);
    }

    /** Returns the size of one entry. The shards share a fixed amount of buffer memory. */
    static int partBytes(int shardCount) {
        return Math.clamp(TOTAL_BUFFER_BYTES / shardCount, MIN_PART_BYTES, MAX_PART_BYTES);
    }

    @Override
    public Rdb begin(String shard, int shardCount, long expectedBytes) {
        return new Parts(shard + "-" + attempts.incrementAndGet(), partBytes(shardCount));
    }

    private void writeEntry(String name, byte[] bytes, int length) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(bytes, 0, length);
        ZipEntry entry = new ZipEntry(name);
        entry.setSize(length);
        entry.setCompressedSize(length);
        entry.setCrc(checksum.getValue());
        writing.lock();
        try {
            out.putNextEntry(entry);
            out.write(bytes, 0, length);
            out.closeEntry();
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void finish(Manifest manifest) throws IOException {
        byte[] json = manifest.json().getBytes(StandardCharsets.UTF_8);
        writeEntry(Manifest.NAME, json, json.length);
        out.close();
    }

    @Override
    public void close() {
        // Closing the ZIP stream would make an unfinished archive look complete.
    }

    private final class Parts extends Rdb {
        private final String name;
        private final List<String> files = new ArrayList<>();
        private final byte[] part;
        private int filled;

        Parts(String name, int partBytes) {
            this.name = name;
            this.part = new byte[partBytes];
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                int count = Math.min(length - done, part.length - filled);
                System.arraycopy(bytes, offset + done, part, filled, count);
                filled += count;
                done += count;
                if (filled == part.length) {
                    writePart();
                }
            }
        }

        private void writePart() throws IOException {
            String file = String.format(Locale.ROOT, "%s.rdb.%06d", name, files.size());
            writeEntry(file, part, filled);
            files.add(file);
            filled = 0;
        }

        @Override
        List<String> commit() throws IOException {
            if (filled > 0) {
                writePart();
            }
            return List.copyOf(files);
        }
    }
}

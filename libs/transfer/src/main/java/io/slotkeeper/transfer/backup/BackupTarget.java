package io.slotkeeper.transfer.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** The destination of a backup. The RDBs of all shards are written at the same time, each by its own thread. */
public interface BackupTarget extends Closeable {
    /** One RDB that is being written. Closing it without {@link #commit} abandons it. */
    abstract class Rdb extends OutputStream {
        /** Completes the RDB and returns the names of the files that hold it, in order. */
        abstract List<String> commit() throws IOException;

        @Override
        public final void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public abstract void write(byte[] bytes, int offset, int length) throws IOException;
    }

    /**
     * Starts the RDB of a shard, or starts it again after a failed attempt.
     *
     * @param shardCount how many RDBs are written at the same time
     * @param expectedBytes an estimate of its size
     */
    Rdb begin(String shard, int shardCount, long expectedBytes) throws IOException;

    /** Writes the manifest, which makes the backup complete. */
    void finish(Manifest manifest) throws IOException;

    /** Releases the target. Without {@link #finish} it holds no backup. */
    @Override
    void close() throws IOException;
}

package io.slotkeeper.transfer.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A place that holds named files and other folders. Implementations are thread-safe, and {@code toString} returns the location as the
 * user would write it.
 */
public interface Folder {
    /**
     * The direct contents of a folder.
     *
     * @param files sizes in bytes, by name
     */
    record Listing(SortedMap<String, Long> files, SortedSet<String> folders) {
        public boolean isEmpty() {
            return files.isEmpty() && folders.isEmpty();
        }
    }

    /** The right to write into a folder, recorded in a marker file. Closing it leaves the marker in place. */
    interface Claim extends Closeable {
        /** Throws if another process has taken the folder over or has removed the marker. */
        void requireHeld() throws IOException;
    }

    /** Whether the process that wrote a marker is still running. */
    enum ClaimState {
        HELD,
        ABANDONED,
        /** The storage has no locks. */
        UNKNOWN
    }

    /** A file that is being written. Closing it without {@link #commit} may leave nothing or a partial file. */
    abstract class Upload extends OutputStream {
        /** Makes the file durable and visible. */
        public abstract void commit() throws IOException;

        @Override
        public final void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public abstract void write(byte[] bytes, int offset, int length) throws IOException;
    }

    /** Returns a subfolder, which need not exist. */
    Folder child(String name);

    /** Lists the folder. A folder that does not exist is empty. All methods throw {@link java.nio.file.AccessDeniedException} without the right. */
    Listing list() throws IOException;

    /** Opens a file. Throws {@link java.nio.file.NoSuchFileException} if it does not exist. */
    InputStream read(String name) throws IOException;

    /** Writes a small file atomically and durably. */
    void write(String name, byte[] content) throws IOException;

    /**
     * Starts to write a large file, replacing one of the same name.
     *
     * @param expectedBytes an estimate of its size; the file may become twice as large
     */
    Upload create(String name, long expectedBytes) throws IOException;

    /** Deletes a file if it exists. */
    void delete(String name) throws IOException;

    /** Frees the space of uploads that were never committed and that {@link #list} does not show. */
    void abortUploads() throws IOException;

    /** Removes the folder itself if it is empty. */
    void removeIfEmpty() throws IOException;

    /**
     * Creates the folder if necessary and writes a marker file.
     *
     * @throws IOException if the claim of another process is {@link ClaimState#HELD}
     */
    Claim claim(String marker) throws IOException;

    /** Returns false if {@link #claimState} is always unknown. */
    boolean hasLocks();

    /** Returns the state of an existing marker file. */
    ClaimState claimState(String marker) throws IOException;
}

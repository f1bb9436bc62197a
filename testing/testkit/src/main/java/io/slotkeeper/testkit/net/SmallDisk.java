package io.slotkeeper.testkit.net;

import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An in-memory file system of a few megabytes, for testing full disks. It is mounted in the mount namespace of an idle
 * helper process, and accessed through that process's {@code /proc} entry. The machine's own mounts therefore stay
 * unchanged, and the disk disappears however this JVM exits. Needs Linux and root. Not thread-safe.
 */
public final class SmallDisk implements AutoCloseable {
    private static final String MOUNTED = "mounted";
    private static final Path MOUNT_POINT = Path.of("/mnt");
    private static final String FILLER = "filler";
    private static final int FILL_ATTEMPTS = 5;

    private final Process holder;

    private SmallDisk(Process holder) {
        this.holder = holder;
    }

    /** Returns why small disks cannot be created here; empty if they can. */
    public static Optional<String> missing() {
        try {
            SmallDisk.create(1).close();
            return Optional.empty();
        } catch (NetworkException e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Mounts an empty disk.
     *
     * @throws NetworkException if mounting is not permitted
     */
    public static SmallDisk create(int megabytes) {
        String mount = "mount -t tmpfs -o size=" + megabytes + "m none " + MOUNT_POINT + " && echo " + MOUNTED
                + " && exec sleep infinity";
        try {
            Process holder = ProcessReaper.start(
                    new ProcessBuilder("unshare", "--mount", "--propagation", "private", "sh", "-c", mount)
                            .redirectErrorStream(true));
            String firstLine = holder.inputReader(StandardCharsets.UTF_8).readLine();
            if (!MOUNTED.equals(firstLine)) {
                holder.destroyForcibly();
                throw new NetworkException("A file system in memory cannot be mounted (" + firstLine
                        + "). Run as root, in a container with --privileged or the capability SYS_ADMIN.");
            }
            return new SmallDisk(holder);
        } catch (IOException e) {
            throw new NetworkException("'unshare' cannot be run. Install util-linux.", e);
        }
    }

    /** Returns the disk's root directory, which all processes of this user can access. */
    public Path path() {
        return Path.of("/proc/" + holder.pid() + "/root" + MOUNT_POINT);
    }

    /** Fills the disk, including space that other processes free when they find it full. */
    public void fill() {
        fill(FILL_ATTEMPTS);
    }

    private void fill(int attemptsLeft) {
        byte[] block = new byte[1 << 12];
        try (OutputStream filler =
                Files.newOutputStream(path().resolve(FILLER), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                filler.write(block);
            }
        } catch (IOException e) {
            if (freeBytes() < block.length) {
                return;
            }
            if (attemptsLeft == 1) {
                throw new UncheckedIOException("the disk at " + path() + " cannot be filled", e);
            }
            fill(attemptsLeft - 1);
        }
    }

    /** Frees the space that {@link #fill} used. */
    public void free() {
        try {
            Files.deleteIfExists(path().resolve(FILLER));
        } catch (IOException e) {
            throw new UncheckedIOException("the disk at " + path() + " cannot be freed", e);
        }
    }

    /** Returns the free space. */
    public long freeBytes() {
        try {
            return Files.getFileStore(path()).getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the free space of the disk at " + path(), e);
        }
    }

    /** Unmounts the disk and discards its contents. */
    @Override
    public void close() {
        holder.destroyForcibly();
        try {
            holder.waitFor(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

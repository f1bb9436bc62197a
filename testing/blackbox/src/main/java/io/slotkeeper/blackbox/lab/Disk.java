package io.slotkeeper.blackbox.lab;

import java.nio.file.Path;

/** A host's ext4 file system on a loop device. */
final class Disk {
    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH, as xfstests uses it. */
    private static final String SHUT_DOWN =
            "open(my $dir, '<', $ARGV[0]) or die $!; my $flags = pack('L', 2); ioctl($dir, 0x8004587d, $flags) or die $!";

    private final Path image;
    private final Path directory;
    private boolean mounted;
    private boolean powerLost;
    private boolean blank = true;

    Disk(String host) {
        image = Sandbox.SCRATCH.resolve(host + ".img");
        directory = Sandbox.SCRATCH.resolve(host);
        Shell.run("mkdir", directory.toString());
    }

    /** A directory that is empty on a new disk, unlike the root with its {@code lost+found}. */
    Path data() {
        return directory.resolve("data");
    }

    /** Makes the disk usable. The slow part of each fault happens here, so that it does not delay the next fault. */
    void mount() {
        if (powerLost || blank) {
            unmount();
        }
        if (blank) {
            Shell.run("rm", "-f", image.toString());
            Shell.run("mkfs.ext4", "-q", image.toString(), "1G");
        }
        if (!mounted) {
            Shell.run("mount", "-o", "loop", image.toString(), directory.toString());
            Shell.run("mkdir", "-p", data().toString());
        }
        mounted = true;
        powerLost = false;
        blank = false;
    }

    /** Discards the data and the journal entries that have not reached the device. */
    void losePower() {
        Shell.run("perl", "-e", SHUT_DOWN, directory.toString());
        powerLost = true;
    }

    /** Takes every free block. Both commands end with ENOSPC, and keep what they have allocated. */
    void fill() {
        Shell.attempt(new ProcessBuilder("sh", "-c", "fallocate -l 1G filler; cat /dev/zero >>filler")
                .directory(directory.toFile()));
    }

    void free() {
        Shell.run("rm", directory.resolve("filler").toString());
    }

    void erase() {
        blank = true;
    }

    private void unmount() {
        // A killed server's child process may need a moment to close its files.
        if (mounted
                && !Wait.until(
                        10_000,
                        () -> Shell.attempt(new ProcessBuilder("umount", directory.toString()))
                                        .code()
                                == 0)) {
            throw new IllegalStateException("cannot unmount " + directory);
        }
        mounted = false;
    }
}

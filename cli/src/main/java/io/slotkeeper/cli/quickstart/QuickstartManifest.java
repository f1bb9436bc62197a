package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.config.ConfigFile;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Describes the cluster in a quickstart data directory. The shards, replicas and ports cannot change later: the nodes
 * address each other by port, and the Raft log stores the counts.
 *
 * @param shards the number of shards
 * @param replicas the number of replicas per shard
 * @param redisPort the port of the first node
 * @param coordinators the number of coordinators
 * @param standalone whether the nodes form a group without cluster mode
 * @param formed whether the cluster has ever been writable. Until then, an interrupted start may have left incomplete
 *     files
 */
record QuickstartManifest(
        int shards, int replicas, int redisPort, int coordinators, boolean standalone, boolean formed) {
    /** The manifest's file name. */
    static final String FILE = "quickstart.yaml";

    QuickstartManifest asFormed() {
        return new QuickstartManifest(shards, replicas, redisPort, coordinators, standalone, true);
    }

    /** Replaces the file atomically. */
    void write(Path directory) throws IOException {
        Path temporary = directory.resolve(FILE + ".new");
        Files.writeString(temporary, """
                # Written by slotkeeper quickstart: do not edit.
                shards: %d
                replicas: %d
                redis-port: %d
                coordinators: %d
                standalone: %s
                formed: %s
                """.formatted(shards, replicas, redisPort, coordinators, standalone, formed));
        Files.move(
                temporary,
                directory.resolve(FILE),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Reads the manifest of a directory.
     *
     * @throws CommandFailure if the file is truncated or damaged
     */
    static QuickstartManifest read(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            ConfigFile content = ConfigFile.read(file);
            return new QuickstartManifest(
                    number(content, "shards"),
                    number(content, "replicas"),
                    number(content, "redis-port"),
                    number(content, "coordinators"),
                    // Release 0.2 did not write this key.
                    content.entries().containsKey("standalone") && Boolean.parseBoolean(text(content, "standalone")),
                    Boolean.parseBoolean(text(content, "formed")));
        } catch (IllegalArgumentException | CommandFailure e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    file + " is damaged (" + e.getMessage() + "): it must contain shards, replicas, redis-port,"
                            + " coordinators and formed. Restore it from a backup, or delete " + directory
                            + " to start a new, empty cluster.",
                    e);
        }
    }

    /**
     * Checks that the requested cluster has the same layout as the stored one.
     *
     * @throws CommandFailure naming the flag that differs
     */
    void requireSame(QuickstartManifest requested, Path directory) {
        if (standalone != requested.standalone) {
            String advice = standalone
                    ? " holds a group without cluster mode. Start it with --standalone"
                    : " holds a cluster. Start it without --standalone";
            throw new CommandFailure(ExitCode.FAILED, directory + advice + ", or choose another --data-dir.");
        }
        requireSame("--shards", shards, requested.shards, directory);
        requireSame("--replicas", replicas, requested.replicas, directory);
        requireSame("--redis-port", redisPort, requested.redisPort, directory);
        requireSame("--coordinators", coordinators, requested.coordinators, directory);
    }

    private static void requireSame(String flag, int stored, int requested, Path directory) {
        if (stored != requested) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    flag + " is " + requested + ", but the cluster in " + directory + " was created with " + stored
                            + ", which cannot be changed. Start it with " + flag + " " + stored
                            + ", or choose another --data-dir.");
        }
    }

    private static int number(ConfigFile content, String key) {
        return Integer.parseInt(text(content, key));
    }

    private static String text(ConfigFile content, String key) {
        ConfigFile.Entry entry = content.entries().get(key);
        if (entry == null) {
            throw new IllegalArgumentException("\"" + key + "\" is missing");
        }
        return entry.value();
    }
}

package io.slotkeeper.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The redis.conf and the arguments of one server. It uses the setting names of Redis 6.2, which later versions still accept.
 *
 * <p>The <em>sync guard</em> is {@code repl-diskless-sync yes} with {@code repl-diskless-sync-delay 999999999}. It
 * blocks full syncs from a freshly started node. Without it, a primary without persistence that restarts empty would
 * wipe its replicas within a second, before one of them could be promoted. The agent sets the delay to 0 once the node
 * is verified as a primary. Partial resynchronizations are not delayed. The setting is in the file, so it applies again
 * after every restart.
 *
 * @param directory the absolute directory for redis.conf, nodes.conf, the log and the data; created if missing
 * @param tls whether the port accepts only TLS, which the extra lines must configure
 * @param enter the command prefix that runs the server in an isolated network; empty for this JVM's own
 * @param password the value of {@code requirepass} and {@code masterauth}; empty for none
 * @param persistent true to enable the AOF, false to keep data only in memory
 * @param bootGuard whether the server starts fenced, and rejects writes until a coordinator has verified it
 * @param extraLines lines appended to redis.conf, where the last line for a setting wins
 */
public record RedisConf(
        Path directory,
        String bind,
        int port,
        boolean tls,
        List<String> enter,
        boolean clusterMode,
        Optional<String> password,
        boolean persistent,
        boolean syncGuard,
        boolean bootGuard,
        List<String> extraLines) {
    public static final int SYNC_GUARD_SECONDS = 999_999_999;

    private static final List<String> CLUSTER_LINES = List.of(
            "cluster-enabled yes",
            "cluster-config-file nodes.conf",
            "cluster-node-timeout 15000",
            "cluster-replica-no-failover yes",
            "cluster-allow-replica-migration no",
            "cluster-require-full-coverage no");

    public RedisConf {
        requireSingleLines(password, extraLines);
    }

    /** Returns the configuration of a server on the loopback address, with both guards. */
    public static RedisConf guarded(
            Path directory, int port, boolean clusterMode, Optional<String> password, boolean persistent) {
        return new RedisConf(
                directory.toAbsolutePath(),
                "127.0.0.1",
                port,
                false,
                List.of(),
                clusterMode,
                password,
                persistent,
                true,
                true,
                List.of());
    }

    /** Rejects text that would add a directive to the file. */
    public static void requireSingleLines(Optional<String> password, List<String> lines) {
        if (Stream.concat(password.stream(), lines.stream())
                .flatMapToInt(String::chars)
                .anyMatch(c -> c == '\n' || c == '\r' || c == 0)) {
            throw new IllegalArgumentException(
                    "A Redis password or configuration line contains a line break. Remove it.");
        }
    }

    /** Writes {@code redis.conf}. Only its owner can read the file, because it may contain the password. */
    public Path write() throws IOException {
        Path temporary = Files.createTempFile(
                directory,
                "redis",
                ".conf",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.move(
                Files.write(temporary, lines()), directory.resolve("redis.conf"), StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Returns the command-line arguments of the boot guard. With them the node starts fenced, a standalone one also parked, and {@code CONFIG
     * REWRITE} cannot change that.
     */
    List<String> arguments() {
        if (!bootGuard) {
            return List.of();
        }
        String guard =
                "--min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay " + SYNC_GUARD_SECONDS;
        return List.of((clusterMode ? guard : guard + " --replicaof 127.0.0.1 0").split(" ", -1));
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(
                "daemonize no",
                "dir " + quoted(directory),
                "logfile " + quoted(directory.resolve("redis.log")),
                "bind " + bind));
        lines.addAll(tls ? List.of("port 0", "tls-port " + port) : List.of("port " + port));
        if (clusterMode) {
            lines.addAll(CLUSTER_LINES);
        }
        password.ifPresent(
                secret -> lines.addAll(List.of("requirepass " + quoted(secret), "masterauth " + quoted(secret))));
        boolean unreachableFromOutside = bind.matches("127\\..*|::1|localhost") || !enter.isEmpty();
        lines.add("protected-mode " + (password.isEmpty() && unreachableFromOutside ? "no" : "yes"));
        // RDB snapshots stay off: a restart reads the AOF, and forks add latency.
        lines.addAll(List.of("save \"\"", "appendonly " + (persistent ? "yes" : "no")));
        if (syncGuard) {
            lines.addAll(List.of("repl-diskless-sync yes", "repl-diskless-sync-delay " + SYNC_GUARD_SECONDS));
        }
        lines.addAll(extraLines);
        return lines;
    }

    /** Returns a value as one argument of a directive. */
    public static String quoted(Object value) {
        return "\"" + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /** Omits the password and the extra lines, which may contain secrets. */
    @Override
    public String toString() {
        return "RedisConf[" + directory + "]";
    }
}

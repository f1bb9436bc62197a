package io.slotkeeper.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the redis.conf of one server. It uses the setting names of Redis 6.2, which later versions still accept.
 *
 * <p>The <em>sync guard</em> is {@code repl-diskless-sync yes} with {@code repl-diskless-sync-delay 999999999}. It
 * blocks full syncs from a freshly started node. Without it, a primary without persistence that restarts empty would
 * wipe its replicas within a second, before one of them could be promoted. The agent sets the delay to 0 once the node
 * is verified as a primary. Partial resynchronizations are not delayed. The setting is in the file, so it applies again
 * after every restart.
 */
public final class RedisConf {
    public static final int SYNC_GUARD_SECONDS = 999_999_999;

    private static final List<String> CLUSTER_LINES = List.of(
            "cluster-enabled yes",
            "cluster-config-file nodes.conf",
            "cluster-node-timeout 15000",
            "cluster-replica-no-failover yes",
            "cluster-allow-replica-migration no",
            "cluster-require-full-coverage no");

    private RedisConf() {}

    /** Writes {@code redis.conf}. Only its owner can read the file, because it may contain the password. */
    public static Path write(RedisServerOptions options) throws IOException {
        Path file = options.directory().resolve("redis.conf");
        Path temporary = Files.createTempFile(
                options.directory(),
                "redis",
                ".conf",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(temporary, lines(options), StandardCharsets.UTF_8);
        Files.move(temporary, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        return file;
    }

    /**
     * Returns the command-line arguments of the boot guard. With them the node starts fenced, a standalone one also parked, and {@code CONFIG
     * REWRITE} cannot change that.
     */
    public static List<String> arguments(RedisServerOptions options) {
        if (!options.bootGuard()) {
            return List.of();
        }
        String guard =
                "--min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay " + SYNC_GUARD_SECONDS;
        return List.of((options.clusterMode() ? guard : guard + " --replicaof 127.0.0.1 0").split(" ", -1));
    }

    public static List<String> lines(RedisServerOptions options) {
        List<String> lines = new ArrayList<>(List.of(
                "daemonize no",
                "dir " + quoted(options.directory().toString()),
                "logfile " + quoted(options.directory().resolve("redis.log").toString()),
                "bind " + options.endpoint().bind(),
                options.tls().isPresent() ? "port 0" : "port " + options.port()));
        if (options.clusterMode()) {
            lines.addAll(CLUSTER_LINES);
        }
        lines.addAll(accessLines(options));
        options.tls().ifPresent(files -> lines.addAll(tlsLines(options.port(), files)));
        lines.addAll(persistenceLines(options));
        if (options.syncGuard()) {
            lines.add("repl-diskless-sync yes");
            lines.add("repl-diskless-sync-delay " + SYNC_GUARD_SECONDS);
        }
        lines.addAll(options.extraLines());
        return List.copyOf(lines);
    }

    private static List<String> accessLines(RedisServerOptions options) {
        List<String> lines = new ArrayList<>();
        options.endpoint().unixSocket().ifPresent(path -> {
            lines.add("unixsocket " + quoted(path.toString()));
            lines.add("unixsocketperm 700");
        });
        options.password().ifPresent(secret -> {
            lines.add("requirepass " + quoted(secret));
            lines.add("masterauth " + quoted(secret));
        });
        lines.add("protected-mode "
                + (options.password().isEmpty() && unreachableFromOutside(options.endpoint()) ? "no" : "yes"));
        return lines;
    }

    private static List<String> tlsLines(int port, RedisServerOptions.Tls files) {
        return List.of(
                "tls-port " + port,
                "tls-cluster yes",
                "tls-replication yes",
                "tls-ca-cert-file " + quoted(files.authority().toString()),
                "tls-cert-file " + quoted(files.certificate().toString()),
                "tls-key-file " + quoted(files.key().toString()));
    }

    /**
     * Returns whether other machines cannot reach the server: it binds to loopback, or runs in an isolated test
     * network.
     */
    private static boolean unreachableFromOutside(RedisServerOptions.Endpoint endpoint) {
        return isLoopback(endpoint.bind()) || !endpoint.enter().isEmpty();
    }

    private static boolean isLoopback(String bind) {
        return bind.startsWith("127.") || bind.equals("::1") || bind.equals("localhost");
    }

    private static List<String> persistenceLines(RedisServerOptions options) {
        // RDB snapshots stay off: a restart reads the AOF, and forks add latency.
        return List.of("save \"\"", "appendonly " + (options.persistent() ? "yes" : "no"));
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}

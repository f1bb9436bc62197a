package io.slotkeeper.testkit;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisConf;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options of one redis-server child process. Start with {@link #in(Path, int)}, and change what differs.
 *
 * @param directory the directory for redis.conf, nodes.conf, the log and the data; created if missing
 * @param endpoint where the server listens
 * @param password the value of {@code requirepass} and {@code masterauth}; empty for none
 * @param tls if present, the server accepts only TLS and requires client certificates
 * @param persistent true to enable the AOF, false to keep data only in memory
 * @param syncGuard see {@link RedisConf}; false only for a server without a Slotkeeper agent
 * @param bootGuard whether the server starts fenced, and rejects writes until a coordinator has verified it
 * @param extraLines lines appended to redis.conf, where the last line for a setting wins
 * @param clusterMode false for a standalone server, which has no cluster bus
 */
public record RedisServerOptions(
        Path directory,
        Endpoint endpoint,
        Optional<String> password,
        Optional<Tls> tls,
        boolean persistent,
        boolean syncGuard,
        boolean bootGuard,
        List<String> extraLines,
        boolean clusterMode) {

    /**
     * Where a server listens.
     *
     * @param bind the local address
     * @param port 1–65535. In cluster mode at most 55535, because the cluster bus uses port + 10000
     * @param unixSocket the path of an additional Unix socket, at most 100 bytes long
     * @param enter the command prefix that runs the server in the address's network namespace (see
     *     {@link Machine#enter()}); empty for this JVM's own network
     */
    public record Endpoint(String bind, int port, Optional<Path> unixSocket, List<String> enter) {
        private static final int MAX_PORT = 65_535;
        private static final int MAX_SOCKET_PATH = 100;

        /** Checks the ranges. */
        public Endpoint {
            Objects.requireNonNull(bind, "bind");
            enter = List.copyOf(enter);
            if (port < 1 || port > MAX_PORT) {
                throw new IllegalArgumentException("Redis port " + port + " is not in 1-" + MAX_PORT + ".");
            }
            if (unixSocket
                    .filter(path -> path.toString().length() > MAX_SOCKET_PATH)
                    .isPresent()) {
                throw new IllegalArgumentException("Unix socket path " + unixSocket.get() + " is longer than "
                        + MAX_SOCKET_PATH + " characters. Choose a shorter directory.");
            }
        }
    }

    /** Copies the lists and makes the directory absolute. */
    public RedisServerOptions {
        directory = directory.toAbsolutePath().normalize();
        Objects.requireNonNull(endpoint, "endpoint");
        int maxClusterPort = Endpoint.MAX_PORT - FreePorts.BUS_OFFSET;
        if (clusterMode && endpoint.port() > maxClusterPort) {
            throw new IllegalArgumentException("Redis port " + endpoint.port() + " is not in 1-" + maxClusterPort
                    + ": the cluster bus needs port + " + FreePorts.BUS_OFFSET + ". Choose a lower port.");
        }
        extraLines = List.copyOf(extraLines);
        RedisConf.requireSingleLines(password, extraLines);
    }

    /** Returns the defaults: cluster mode, loopback address, no password, no persistence, sync guard on. */
    public static RedisServerOptions in(Path directory, int port) {
        return defaults(directory, port, true);
    }

    /** Returns the defaults of a server in a group: those of {@link #in}, but standalone and with the boot guard. */
    public static RedisServerOptions standaloneIn(Path directory, int port) {
        return defaults(directory, port, false).withBootGuard(true);
    }

    private static RedisServerOptions defaults(Path directory, int port, boolean clusterMode) {
        return new RedisServerOptions(
                directory,
                new Endpoint("127.0.0.1", port, Optional.empty(), List.of()),
                Optional.empty(),
                Optional.empty(),
                false,
                true,
                false,
                List.of(),
                clusterMode);
    }

    /** Returns the client port. */
    public int port() {
        return endpoint.port();
    }

    /**
     * Returns a copy for a standalone server. It starts as a primary, and the {@code --group} of its agent decides
     * which group it joins. The guards stay as they are.
     */
    public RedisServerOptions withoutClusterMode() {
        return new RedisServerOptions(
                directory, endpoint, password, tls, persistent, syncGuard, bootGuard, extraLines, false);
    }

    /** Returns a copy for a standalone server that starts as a replica of the given server. */
    public RedisServerOptions withReplicaOf(String host, int primaryPort) {
        return withoutClusterMode().withLine("replicaof " + host + " " + primaryPort);
    }

    /** Returns a copy that listens on another address. */
    public RedisServerOptions withBind(String bind) {
        return withEndpoint(new Endpoint(bind, port(), endpoint.unixSocket(), endpoint.enter()));
    }

    /** Returns a copy that runs on a host of a test network. */
    public RedisServerOptions withHost(Machine host) {
        return withEndpoint(new Endpoint(host.address(), port(), endpoint.unixSocket(), host.enter()));
    }

    /** Returns a copy that also listens on a Unix socket. */
    public RedisServerOptions withUnixSocket(Path socket) {
        return withEndpoint(
                new Endpoint(endpoint.bind(), port(), Optional.of(socket.toAbsolutePath()), endpoint.enter()));
    }

    /** Returns a copy with another endpoint. */
    public RedisServerOptions withEndpoint(Endpoint other) {
        return new RedisServerOptions(
                directory, other, password, tls, persistent, syncGuard, bootGuard, extraLines, clusterMode);
    }

    /** Returns a copy that requires this password. */
    public RedisServerOptions withPassword(String secret) {
        return new RedisServerOptions(
                directory,
                endpoint,
                Optional.of(secret),
                tls,
                persistent,
                syncGuard,
                bootGuard,
                extraLines,
                clusterMode);
    }

    /** Returns a copy that accepts only TLS. */
    public RedisServerOptions withTls(Tls certificates) {
        return new RedisServerOptions(
                directory,
                endpoint,
                password,
                Optional.of(certificates),
                persistent,
                syncGuard,
                bootGuard,
                extraLines,
                clusterMode);
    }

    /** Returns a copy with the AOF on or off. */
    public RedisServerOptions withPersistence(boolean appendOnly) {
        return new RedisServerOptions(
                directory, endpoint, password, tls, appendOnly, syncGuard, bootGuard, extraLines, clusterMode);
    }

    /** Returns a copy with the sync guard on or off. */
    public RedisServerOptions withSyncGuard(boolean guarded) {
        return new RedisServerOptions(
                directory, endpoint, password, tls, persistent, guarded, bootGuard && guarded, extraLines, clusterMode);
    }

    /** Returns a copy with the boot guard on or off. */
    public RedisServerOptions withBootGuard(boolean guarded) {
        return new RedisServerOptions(
                directory, endpoint, password, tls, persistent, syncGuard, guarded, extraLines, clusterMode);
    }

    /**
     * Returns a copy without the settings that Slotkeeper needs. The server then serves full syncs on its own, and
     * also fails over on its own in cluster mode.
     */
    public RedisServerOptions withRedisDefaults() {
        if (!clusterMode) {
            return withSyncGuard(false);
        }
        return withSyncGuard(false)
                .withLine("cluster-replica-no-failover no")
                .withLine("cluster-allow-replica-migration yes")
                .withLine("cluster-require-full-coverage yes");
    }

    /** Returns a copy with one more line in redis.conf. */
    public RedisServerOptions withLine(String line) {
        return new RedisServerOptions(
                directory,
                endpoint,
                password,
                tls,
                persistent,
                syncGuard,
                bootGuard,
                Stream.concat(extraLines.stream(), Stream.of(line)).toList(),
                clusterMode);
    }

    /** Returns the configuration of the process. */
    public RedisConf conf() {
        List<String> lines = new ArrayList<>();
        endpoint.unixSocket()
                .ifPresent(path -> lines.addAll(List.of("unixsocket " + RedisConf.quoted(path), "unixsocketperm 700")));
        tls.ifPresent(files -> lines.addAll(List.of(
                "tls-cluster yes",
                "tls-replication yes",
                "tls-ca-cert-file " + RedisConf.quoted(files.authority()),
                "tls-cert-file " + RedisConf.quoted(files.certificate()),
                "tls-key-file " + RedisConf.quoted(files.key()))));
        lines.addAll(extraLines);
        return new RedisConf(
                directory,
                endpoint.bind(),
                port(),
                tls.isPresent(),
                endpoint.enter(),
                clusterMode,
                password,
                persistent,
                syncGuard,
                bootGuard,
                lines);
    }

    /** Omits the password and the extra lines, which may contain secrets. */
    @Override
    public String toString() {
        return "RedisServerOptions[directory=" + directory + ", endpoint=" + endpoint + ", password="
                + (password.isPresent() ? "***" : "none") + ", persistent=" + persistent + ", syncGuard=" + syncGuard
                + ", extraLines=" + extraLines.size() + ", clusterMode=" + clusterMode + "]";
    }

    /** The PEM files of a server that uses TLS. */
    public interface Tls {
        Path authority();

        Path certificate();

        Path key();
    }

    /** A network namespace, or any other environment with its own address. */
    public interface Machine {
        String address();

        /** Returns the command prefix that runs a program on this machine. */
        List<String> enter();
    }
}

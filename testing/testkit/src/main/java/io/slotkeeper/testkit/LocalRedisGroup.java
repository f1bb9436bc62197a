package io.slotkeeper.testkit;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisDirectory;
import io.slotkeeper.local.RedisProcessException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import redis.clients.jedis.HostAndPort;

/**
 * A group of empty Redis servers in cluster mode, on free loopback ports and in one temporary directory. The servers
 * have not met each other. Closing the group kills them and deletes their files. Thread-safe.
 */
public final class LocalRedisGroup implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private final List<RedisServer> servers;

    private LocalRedisGroup(Path directory, List<RedisServer> servers) {
        this.directory = directory;
        this.servers = List.copyOf(servers);
    }

    /** Starts servers with the default options, using the binary from {@link RedisBinary#find()}. */
    public static LocalRedisGroup start(int count) {
        return start(RedisBinary.find(), count, UnaryOperator.identity());
    }

    /**
     * Starts the servers and waits until all of them answer.
     *
     * @param count 1 or more
     * @param change adjusts the default options of each server
     * @throws RedisProcessException if a server does not start; all others are stopped then
     */
    public static LocalRedisGroup start(RedisBinary binary, int count, UnaryOperator<RedisServerOptions> change) {
        Path directory = temporaryDirectory();
        List<RedisServer> servers = new ArrayList<>();
        for (int port : FreePorts.reserve(count)) {
            RedisServerOptions options = RedisServerOptions.in(directory.resolve("redis-" + port), port);
            servers.add(new RedisServer(binary, change.apply(options)));
        }
        LocalRedisGroup group = new LocalRedisGroup(directory, servers);
        try {
            servers.forEach(RedisServer::start);
            servers.forEach(server -> server.awaitAnswering(START_TIMEOUT));
            return group;
        } catch (RuntimeException e) {
            group.close();
            throw e;
        }
    }

    /** Returns all servers, in a fixed order. */
    public List<RedisServer> servers() {
        return servers;
    }

    /** Returns the server with this index, from 0. */
    public RedisServer server(int index) {
        return servers.get(index);
    }

    /**
     * Returns the server on this port.
     *
     * @throws IllegalArgumentException if no server of the group uses the port
     */
    public RedisServer onPort(int port) {
        return servers.stream()
                .filter(server -> server.port() == port)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No server of this group has port " + port));
    }

    /** Returns the client addresses, in the order of the servers. */
    public List<HostAndPort> addresses() {
        return servers.stream().map(RedisServer::address).toList();
    }

    /** Returns the directory that contains one subdirectory per server. */
    public Path directory() {
        return directory;
    }

    /** Kills all servers, deletes their files and releases their ports. */
    @Override
    public void close() {
        servers.forEach(RedisServer::close);
        servers.forEach(server -> FreePorts.release(server.port()));
        RedisDirectory.deleteTree(directory);
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("slotkeeper-redis");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create a temporary directory for redis-server", e);
        }
    }
}

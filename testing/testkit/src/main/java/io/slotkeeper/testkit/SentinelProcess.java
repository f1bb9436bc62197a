package io.slotkeeper.testkit;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.local.RedisBinary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A real Sentinel on a free loopback port. */
public final class SentinelProcess implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_NANOS = 5_000_000;

    private final HostAndPort address;
    private final Optional<String> password;
    private final Process process;

    private SentinelProcess(HostAndPort address, Optional<String> password, Process process) {
        this.address = address;
        this.password = password;
        this.process = process;
    }

    /**
     * Starts a Sentinel, and waits until it answers.
     *
     * @param directory receives its configuration file and its log
     * @param password its own password, if any
     * @param lines further lines of sentinel.conf, such as {@code sentinel monitor}
     */
    public static SentinelProcess start(
            RedisBinary binary, Path directory, Optional<String> password, List<String> lines) {
        int port = FreePorts.reserve();
        List<String> all = new ArrayList<>(List.of("bind 127.0.0.1", "port " + port));
        password.ifPresent(secret -> all.add("requirepass " + secret));
        all.addAll(lines);
        try {
            Path conf = Files.write(directory.resolve("sentinel-" + port + ".conf"), all);
            Path log = directory.resolve("sentinel-" + port + ".log");
            Process process =
                    ProcessReaper.start(new ProcessBuilder(binary.path().toString(), conf.toString(), "--sentinel")
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile()));
            SentinelProcess sentinel = new SentinelProcess(new HostAndPort("127.0.0.1", port), password, process);
            sentinel.awaitAnswering(log);
            return sentinel;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start a Sentinel in " + directory, e);
        }
    }

    private void awaitAnswering(Path log) throws IOException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                command("PING");
                return;
            } catch (JedisConnectionException e) {
                if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                    close();
                    throw new IllegalStateException("The Sentinel does not answer:\n" + Files.readString(log), e);
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    /** Returns the address for clients. */
    public HostAndPort address() {
        return address;
    }

    /** Sends a command on a new connection, and returns the decoded reply. */
    public Object command(String... words) {
        try (RedisProbe probe = new RedisProbe(address, password)) {
            return probe.command(words);
        }
    }

    /** Returns the fields of {@code SENTINEL MASTER}; empty if this Sentinel does not monitor the group. */
    public Map<String, String> master(String name) {
        for (Object entry : (List<?>) command("SENTINEL", "MASTERS")) {
            List<?> items = (List<?>) entry;
            Map<String, String> fields = new HashMap<>();
            for (int i = 0; i < items.size(); i += 2) {
                fields.put(items.get(i).toString(), items.get(i + 1).toString());
            }
            if (name.equals(fields.get("name"))) {
                return fields;
            }
        }
        return Map.of();
    }

    /** Kills the process, and waits until it has exited. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        FreePorts.release(address.getPort());
    }
}

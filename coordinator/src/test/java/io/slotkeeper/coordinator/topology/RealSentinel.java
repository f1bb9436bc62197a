package io.slotkeeper.coordinator.topology;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.local.RedisBinary;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** A real Sentinel that watches a real primary with two replicas. */
final class RealSentinel implements AutoCloseable {
    final int port = FreePorts.reserve();
    final int primary = FreePorts.reserve();
    final int replica = FreePorts.reserve();
    final int otherReplica = FreePorts.reserve();

    private final RedisBinary binary;
    private final Path directory;
    private final Map<Integer, Process> processes = new HashMap<>();

    RealSentinel(RedisBinary binary, Path directory) {
        this.binary = binary;
        this.directory = directory;
    }

    /** Starts the processes, and waits until the Sentinel knows that both replicas are connected. */
    void start(String name) throws IOException {
        start(primary, "save \"\"\nrepl-diskless-sync-delay 0");
        for (int each : List.of(replica, otherReplica)) {
            start(each, "save \"\"\nreplicaof 127.0.0.1 " + primary);
            await(each, "INFO replication", reply -> reply.contains("master_link_status:up"));
        }
        start(
                port,
                "sentinel monitor " + name + " 127.0.0.1 " + primary + " 1\nsentinel down-after-milliseconds " + name
                        + " 2000",
                "--sentinel");
        await(port, "SENTINEL REPLICAS " + name, reply -> reply.split("[$]ok", -1).length == 3);
    }

    private void start(int at, String lines, String... arguments) throws IOException {
        Path home = Files.createDirectory(directory.resolve(Integer.toString(at)));
        Path conf = Files.writeString(home.resolve("redis.conf"), "bind 127.0.0.1\nport " + at + "\n" + lines + "\n");
        List<String> command = new ArrayList<>(List.of(binary.path().toString(), conf.toString()));
        command.addAll(List.of(arguments));
        processes.put(
                at,
                ProcessReaper.start(new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("log").toFile())));
        await(at, "PING", "+PONG"::equals);
    }

    private static void await(int at, String command, Predicate<String> expected) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .ignoreException(ConnectException.class)
                .until(() -> {
                    try (RawClient client = new RawClient(at)) {
                        return expected.test(client.call(command).toString());
                    }
                });
    }

    void kill(int at) {
        processes.get(at).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        processes.keySet().forEach(this::kill);
        List.of(port, primary, replica, otherReplica).forEach(FreePorts::release);
    }
}

package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.transfer.rdb.RdbKey;
import io.slotkeeper.transfer.rdb.RdbReader;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import redis.clients.jedis.HostAndPort;

/** Runs one {@code redis-cli} for each primary at the same time. Its files are named after the ports. */
record RedisCli(Path binary, Path directory) {
    private static final long TIMEOUT_MINUTES = 10;

    /** Saves the RDB of every primary. */
    void dump(List<HostAndPort> nodes) {
        run(nodes, node -> command(node, "--rdb", file(node, ".rdb").toString()));
    }

    /** Converts RDB files into the {@code RESTORE} commands that {@link #pipe} sends. */
    void preparePipe(List<Path> rdbs, List<HostAndPort> nodes) throws IOException {
        for (ClusterView.Primary primary : ClusterView.read(nodes).primaries()) {
            BitSet slots = primary.node().slots().set();
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file(primary.address(), ".resp")))) {
                for (Path rdb : rdbs) {
                    convert(rdb, slots, out);
                }
            }
        }
    }

    void pipe(List<HostAndPort> nodes) {
        run(
                nodes,
                node -> command(node, "--pipe")
                        .redirectInput(file(node, ".resp").toFile()));
    }

    private static void convert(Path rdb, BitSet slots, OutputStream out) throws IOException {
        try (InputStream in = Files.newInputStream(rdb)) {
            RdbReader reader = new RdbReader(in, true);
            RespWriter restore = new RespWriter();
            for (Optional<RdbKey> next = reader.next(); next.isPresent(); next = reader.next()) {
                RdbKey key = next.get();
                if (slots.get(key.slot())) {
                    restore.clear()
                            .command(
                                    RespWriter.bytes("RESTORE"),
                                    key.name(),
                                    RespWriter.bytes(Long.toString(key.expiresAtMillis())),
                                    key.payload(),
                                    RespWriter.bytes("ABSTTL"));
                    out.write(restore.array(), 0, restore.length());
                }
            }
        }
    }

    private ProcessBuilder command(HostAndPort node, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(binary.toString(), "-h", node.getHost(), "-p", Integer.toString(node.getPort())));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(file(node, ".out").toFile());
    }

    private Path file(HostAndPort node, String suffix) {
        return directory.resolve(node.getPort() + suffix);
    }

    private void run(List<HostAndPort> nodes, Function<HostAndPort, ProcessBuilder> command) {
        Map<HostAndPort, Process> processes = new LinkedHashMap<>();
        try {
            for (ClusterView.Primary primary : ClusterView.read(nodes).primaries()) {
                processes.put(primary.address(), ProcessReaper.start(command.apply(primary.address())));
            }
            for (Map.Entry<HostAndPort, Process> each : processes.entrySet()) {
                if (!each.getValue().waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                        || each.getValue().exitValue() != 0) {
                    List<String> output = Files.readAllLines(file(each.getKey(), ".out")).stream()
                            .distinct()
                            .limit(5)
                            .toList();
                    throw new BenchFailure("redis-cli failed on " + each.getKey() + ": " + String.join(" ", output));
                }
            }
        } catch (IOException e) {
            throw new BenchFailure(binary + " cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        } finally {
            processes.values().forEach(Process::destroyForcibly);
        }
    }
}

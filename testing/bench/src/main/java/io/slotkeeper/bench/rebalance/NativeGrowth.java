package io.slotkeeper.bench.rebalance;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/** A native Redis Cluster that grows with {@code redis-cli --cluster rebalance}, or with the servers' own slot migration. */
final class NativeGrowth implements GrowingCluster {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);
    private static final long REBALANCE_MINUTES = 30;

    private final String name;
    private final Consumer<NativeGrowth> migration;
    private final NativeCluster cluster;
    private final LocalRedisGroup joining;
    private final AtomicBoolean closed = new AtomicBoolean();

    private NativeGrowth(
            String name, Consumer<NativeGrowth> migration, NativeCluster cluster, LocalRedisGroup joining) {
        this.name = name;
        this.migration = migration;
        this.cluster = cluster;
        this.joining = joining;
    }

    /**
     * Starts the cluster and the nodes of the new shard.
     *
     * @param pipeline the value of {@code --cluster-pipeline}; empty for the default of redis-cli
     */
    static NativeGrowth start(BenchSetup layout, Path redisCli, OptionalInt pipeline) {
        String name = pipeline.isPresent() ? "redis-cli " + pipeline.getAsInt() : "redis-cli";
        return start(layout, name, growth -> growth.rebalance(redisCli, pipeline));
    }

    /** Like {@link #start(BenchSetup, Path, OptionalInt)}, but with the servers' own slot migration. */
    static NativeGrowth startAtomic(BenchSetup layout) {
        return start(
                layout,
                "atomic migration",
                growth -> growth.migrateAtomically(layout.binary().isValkey()));
    }

    private static NativeGrowth start(BenchSetup layout, String name, Consumer<NativeGrowth> migration) {
        NativeCluster cluster = NativeCluster.start(
                layout.binary(), layout.shards(), layout.replicas(), NODE_TIMEOUT, layout::debuggable);
        LocalRedisGroup joining = null;
        try {
            RedisServerOptions template = cluster.servers().get(0).options();
            joining = LocalRedisGroup.start(
                    layout.binary(),
                    1 + layout.replicas(),
                    options -> template.extraLines().stream()
                            .reduce(options.withSyncGuard(false), RedisServerOptions::withLine, (a, b) -> b));
            return new NativeGrowth(name, migration, cluster, joining);
        } catch (RuntimeException e) {
            cluster.close();
            if (joining != null) {
                joining.close();
            }
            throw e;
        }
    }

    @Override
    public void join() {
        for (HostAndPort spare : spares()) {
            try (RedisProbe probe = new RedisProbe(spare)) {
                Stream.concat(addresses().stream(), spares().stream())
                        .forEach(other ->
                                probe.command("CLUSTER", "MEET", other.getHost(), Integer.toString(other.getPort())));
            }
        }
        Polls.until(this::findUnjoinedNode, name, JOIN_TIMEOUT);
        try (RedisProbe primary = new RedisProbe(spares().get(0))) {
            String id = primary.nodeId();
            for (HostAndPort spare : spares().subList(1, spares().size())) {
                try (RedisProbe replica = new RedisProbe(spare)) {
                    replica.command("CLUSTER", "REPLICATE", id);
                    Polls.until(
                            () -> replica.role().linkUp() ? Optional.empty() : Optional.of(spare + " is not in sync"),
                            name,
                            JOIN_TIMEOUT);
                }
            }
        }
    }

    private Optional<String> findUnjoinedNode() {
        int all = addresses().size() + spares().size();
        return Stream.concat(addresses().stream(), spares().stream())
                .filter(node -> {
                    try (RedisProbe probe = new RedisProbe(node)) {
                        return !probe.clusterInfo("cluster_state").equals("ok")
                                || probe.clusterNodes().stream()
                                                .filter(known -> !known.flags().contains("handshake"))
                                                .count()
                                        != all;
                    }
                })
                .map(node -> node + " does not know all nodes, or takes no writes yet")
                .findFirst();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<HostAndPort> addresses() {
        return cluster.addresses();
    }

    @Override
    public List<HostAndPort> spares() {
        return joining.addresses();
    }

    @Override
    public void grow() {
        migration.accept(this);
    }

    /** Migrates the first slots of one primary after the other, each with one command. */
    private void migrateAtomically(boolean valkey) {
        List<ClusterView.Primary> sources = ClusterView.read(addresses()).primaries().stream()
                .filter(primary -> !spares().contains(primary.address()))
                .toList();
        int share = NativeCluster.SLOTS / (sources.size() + 1) / sources.size();
        try (RedisProbe target = new RedisProbe(spares().get(0))) {
            for (ClusterView.Primary source : sources) {
                try (RedisProbe from = new RedisProbe(source.address())) {
                    int first = source.node().slots().set().nextSetBit(0);
                    String[] range = {Integer.toString(first), Integer.toString(first + share - 1)};
                    if (valkey) {
                        from.command(
                                "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", range[0], range[1], "NODE", target.nodeId());
                    } else {
                        target.command("CLUSTER", "MIGRATION", "IMPORT", range[0], range[1]);
                    }
                    String owned = " " + range[0] + "-" + range[1];
                    Polls.until(
                            () -> from.command("CLUSTER", "NODES").toString().contains(owned)
                                    ? Optional.empty()
                                    : Optional.of("slots" + owned + " have not moved"),
                            name,
                            Duration.ofMinutes(REBALANCE_MINUTES));
                }
            }
        }
    }

    private void rebalance(Path redisCli, OptionalInt pipeline) {
        List<String> command = new ArrayList<>(List.of(
                redisCli.toString(),
                "--cluster",
                "rebalance",
                addresses().get(0).toString(),
                "--cluster-use-empty-masters"));
        pipeline.ifPresent(keys -> command.addAll(List.of("--cluster-pipeline", Integer.toString(keys))));
        Path output = joining.directory().resolve("rebalance.out");
        try {
            Process process = ProcessReaper.start(
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()));
            if (!process.waitFor(REBALANCE_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
                process.destroyForcibly();
                String outputText = Files.readString(output, StandardCharsets.ISO_8859_1);
                throw new BenchFailure(
                        "redis-cli failed: " + outputText.substring(Math.max(0, outputText.length() - 400)));
            }
        } catch (IOException e) {
            throw new BenchFailure(redisCli + " cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        }
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            joining.close();
            cluster.close();
        }
    }
}

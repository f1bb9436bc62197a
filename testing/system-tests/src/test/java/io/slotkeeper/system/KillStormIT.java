package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills primaries under pipelined load while their replicas are slow, cut off or dying too. With
 * {@code --write-safety confirmed}, no confirmed write may be lost. The same servers then get the same faults in the
 * default mode, which must lose writes; otherwise the faults prove nothing.
 *
 * <p>The shards run their rounds independently, because most of a round is waiting.
 */
@Tag("long")
class KillStormIT {
    private static final int ROUNDS = Integer.getInteger("slotkeeper.storm.rounds", 6);
    private static final int PLAIN_ROUNDS =
            Integer.getInteger("slotkeeper.storm.plain-rounds", Math.max(2, ROUNDS / 4));
    private static final int SHARDS = Integer.getInteger("slotkeeper.storm.shards", ROUNDS < 24 ? 2 : 6);
    private static final int REPLICAS = 2;

    /** The servers' {@code appendfsync}. Without it they have no AOF, and a restart loses all data since the last RDB. */
    private static final String APPEND_FSYNC = System.getProperty("slotkeeper.storm.appendfsync", "");

    /** Every shard has one node in this zone, and only those agents have their own JVMs. */
    private static final String FREEZABLE_ZONE = "z2";

    private static final List<KillFault> FAULTS = Stream.of(KillFault.values())
            .filter(fault -> fault.name().matches(System.getProperty("slotkeeper.storm.faults", ".*")))
            .toList();

    @Test
    void confirmedWritesSurviveKillsThatLosePlainWrites() throws IOException {
        try (SystemCluster cluster = SystemCluster.start(options())) {
            try {
                storm(cluster);
            } finally {
                cluster.keepNodeLogs();
            }
        }
    }

    private static void storm(SystemCluster cluster) {
        run(cluster, "confirmed", ROUNDS, WriteRule.NO_WAIT, WriteRule.CONFIRMED, WriteRule.CONFIRMED_OLD_MAP);

        cluster.coordinator().terminate();
        cluster.coordinator().awaitExit(SystemCluster.SOON);
        cluster.coordinators().restartWith("c1", "--write-safety=lease");
        cluster.awaitHealthy();
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest().get("/v1/slots").findValues("acks"))
                        .isEmpty());
        KillReport plain = run(cluster, "lease", PLAIN_ROUNDS, WriteRule.NO_WAIT, WriteRule.WAIT_1);

        if (plain.rounds().stream().anyMatch(round -> round.fault() == KillFault.DOUBLE_FAILURE_WITH_LAG)) {
            assertThat(plain.rules())
                    .as("rules that lose writes in the default mode")
                    .allMatch(rule -> plain.lost(rule) > 0);
        }
    }

    private static SystemOptions options() {
        List<String> groups =
                IntStream.rangeClosed(1, SHARDS).mapToObj(i -> "g" + i).toList();
        SystemOptions options = Boolean.getBoolean("slotkeeper.faults.standalone")
                ? SystemOptions.ofGroups("kill-storm-groups", groups, REPLICAS)
                : SystemOptions.of("kill-storm", SHARDS, REPLICAS);
        return (APPEND_FSYNC.isEmpty() ? options : options.withAppendFsync(APPEND_FSYNC))
                .withZones("z0", "z1", FREEZABLE_ZONE)
                .withAgentJvms(index -> index % 3 == 2 ? "a" + (index + 1) : "agents")
                .withCoordinatorFlags("--write-safety=confirmed", "--failover-min-interval=0s");
    }

    /** Runs the faults in turn, each on the next shard that is free. Stops after the first failure. */
    private static KillReport run(SystemCluster cluster, String mode, int count, WriteRule... rules) {
        long began = System.nanoTime();
        Queue<KillFault> faults = new ConcurrentLinkedQueue<>();
        IntStream.range(0, count).forEach(round -> faults.add(FAULTS.get(round % FAULTS.size())));
        Queue<KillReport.Round> results = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (String id : cluster.shards()) {
            ShardFixture shard = new ShardFixture(cluster, id);
            KillRounds rounds = new KillRounds(shard, freezableAgent(shard), mode, List.of(rules));
            Runnable work = () -> {
                try {
                    for (KillFault fault = faults.poll(); fault != null; fault = faults.poll()) {
                        results.add(rounds.run(fault));
                    }
                } finally {
                    faults.clear();
                }
            };
            threads.add(CompletableFuture.runAsync(work, task -> new Thread(task, "kills-" + id).start()));
        }
        List<String> failures = threads.stream()
                .flatMap(thread -> thread.handle((none, failure) -> Stream.ofNullable(failure))
                        .join())
                .map(Throwable::getMessage)
                .toList();
        failures.forEach(System.out::println);
        KillReport report = new KillReport(mode, List.of(rules), List.copyOf(results));
        report.print(Duration.ofNanos(System.nanoTime() - began));
        assertThat(String.join("\n", failures))
                .as("failed rounds in the mode %s", mode)
                .isEmpty();
        return report;
    }

    private static String freezableAgent(ShardFixture shard) {
        return shard.agents().stream()
                .filter(agent -> shard.cluster()
                        .rest()
                        .get("/v1/nodes/" + agent)
                        .path("zone")
                        .asText()
                        .equals(FREEZABLE_ZONE))
                .findFirst()
                .orElseThrow();
    }
}

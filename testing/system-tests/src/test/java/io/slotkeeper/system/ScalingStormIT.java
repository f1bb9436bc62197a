package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.system.Storm.Hosts;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Repeatedly removes a shard and forms a new one from its nodes while hosts fail. Servers treat a primary without slots
 * specially: it becomes a replica, and its replicas migrate to other primaries.
 */
class ScalingStormIT {
    private static final List<Integer> SLOTS =
            IntStream.range(0, 16_384).filter(slot -> slot % 41 == 0).boxed().toList();

    /** The approximate time to add or remove a shard. */
    private static final int DURATION_MILLIS = 4000;

    @Test
    void noKeyIsLost() throws IOException {
        try (Storm storm = new Storm("scaling-storm", SLOTS)) {
            storm.runRounds(round -> grow(storm, shrink(storm, 2 * round - 1), 2 * round));
        }
    }

    /** Removes a shard, and returns its hosts. */
    private static Hosts shrink(Storm storm, int step) {
        SystemCluster cluster = storm.cluster();
        List<String> shards = storm.shuffled(cluster.shards());
        storm.saveAndChangeKeys(shards.get(0), step);
        Hosts leaving = storm.hosts(shards.get(0));
        Hosts staying = storm.hosts(shards.get(1));
        long id = startOperation(cluster, "remove-shard", leaving.shard());

        injectFaults(storm, "is removed", leaving, staying);

        awaitDone(cluster, id);
        storm.assertAllKeysIntact();
        leaving.all().forEach(agent -> awaitEmpty(cluster, agent));
        return leaving;
    }

    /**
     * Waits until a removed node is reset. A primary that was partitioned during its removal keeps its keys, so this
     * flushes them as the history advises.
     */
    private static void awaitEmpty(SystemCluster cluster, String agent) {
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            try (RedisProbe node = cluster.probe(agent)) {
                if (node.role().primary() && node.dbSize() > 0) {
                    System.out.println(agent + " has kept " + node.dbSize() + " keys");
                    node.command("CONFIG", "SET", "min-replicas-to-write", "0");
                    node.command("FLUSHALL");
                }
                assertThat(node.clusterNodes()).hasSize(1);
            }
        });
    }

    private static void grow(Storm storm, Hosts spares, int step) {
        SystemCluster cluster = storm.cluster();
        List<String> shards = storm.shuffled(cluster.shards());
        storm.saveAndChangeKeys(shards.get(0), step);
        long id = startOperation(
                cluster, "add-shard", "--nodes", spares.primary() + "," + String.join(",", spares.replicas()));
        String added = Await.value(
                SystemCluster.START,
                () -> operation(cluster, id).toString(),
                () -> cluster.shards().stream()
                        .filter(shard -> !shards.contains(shard))
                        .filter(shard ->
                                cluster.shard(shard).path("state").asText().equals("active"))
                        .findFirst());

        injectFaults(storm, "is added", storm.hosts(added), storm.hosts(shards.get(0)));

        awaitDone(cluster, id);
        cluster.heal();
        storm.assertAllKeysIntact();
    }

    private static void injectFaults(Storm storm, String change, Hosts changing, Hosts other) {
        storm.startWrites();
        storm.sleepUpTo(DURATION_MILLIS);
        for (Hosts hosts : storm.shuffled(List.of(changing, other)).subList(0, storm.any(List.of(1, 1, 2)))) {
            // By now the shard may have no node to forget, or be removed before a replica can join it.
            StormFault fault = storm.anyFaultBut(".*FORGOTTEN|LOSS_OF_DISK.*");
            System.out.println(
                    Instant.now() + " " + fault + " of " + hosts + " while " + changing.shard() + " " + change);
            storm.inject(fault, hosts, other);
        }
    }

    /**
     * Starts an operation and returns its ID. Retries, because the request is refused while required nodes are
     * unreachable.
     */
    private static long startOperation(SystemCluster cluster, String... arguments) {
        String[] detached = Stream.concat(Stream.of(arguments), Stream.of("--detach", "-o", "json"))
                .toArray(String[]::new);
        AtomicLong id = new AtomicLong();
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            CommandResult result = cluster.cli(detached);
            assertThat(result.code()).as(result.toString()).isZero();
            id.set(result.json().path("id").asLong());
        });
        return id.get();
    }

    private static void awaitDone(SystemCluster cluster, long id) {
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            Shortages.resumeOperations(cluster);
            assertThat(operation(cluster, id).toString()).contains("\"state\":\"done\"");
        });
    }

    private static JsonNode operation(SystemCluster cluster, long id) {
        return cluster.rest().get("/v1/operations/" + id);
    }
}

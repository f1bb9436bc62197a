package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.SlotData;
import io.slotkeeper.testkit.net.TestNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/** Runs a cluster of three shards with test data, whose hosts fail at random for a configured number of rounds. */
final class Storm implements AutoCloseable {
    private static final String ROUNDS = "slotkeeper.storm.rounds";
    private static final String FAULTS = "slotkeeper.storm.faults";
    static final String APPEND_ONLY = "slotkeeper.storm.append-only";
    private static final String PLAIN_CONF = "slotkeeper.storm.plain-conf";
    private static final String REPLICAS = "slotkeeper.storm.replicas";
    private static final String COORDINATORS = "slotkeeper.storm.coordinators";
    static final String NETWORK = "slotkeeper.storm.network";
    private static final int SHARDS = 3;

    /** A snapshot of a shard and the agents of its nodes. */
    record Hosts(String shard, String primary, List<String> replicas) {
        Stream<String> all() {
            return Stream.concat(Stream.of(primary), replicas.stream());
        }
    }

    private final Random random = StormSeed.random("faults");
    private final List<StormFault> faults = Stream.of(StormFault.values())
            .filter(fault -> fault.isPossible() && fault.name().matches(System.getProperty(FAULTS, "(?!TAKEOVER).*")))
            .toList();
    private final SystemCluster cluster;
    private final FaultInjector injector;
    private final SlotData data;
    private final ConfirmedWrites writes;
    private final List<Integer> slots;

    /**
     * @param slots the slots that the test will migrate
     */
    Storm(String name, List<Integer> slots) {
        this(name, SHARDS, Integer.getInteger(COORDINATORS, 1), slots);
    }

    /** Starts a cluster with the given numbers of shards and coordinators. */
    Storm(String name, int shards, int coordinators, List<Integer> slots) {
        assumeTrue(Integer.getInteger(ROUNDS, 0) > 0, "a round can take minutes; enable the test with -D" + ROUNDS);
        this.slots = slots;
        SystemOptions options = SystemOptions.of(name, shards, Integer.getInteger(REPLICAS, 1));
        this.cluster = SystemCluster.start(options.withHostLayout(places(options.nodes(), coordinators))
                .withCoordinators(coordinators)
                .withSeparateAgents()
                .withAppendOnly(Boolean.getBoolean(APPEND_ONLY))
                .withPlainConf(Boolean.getBoolean(PLAIN_CONF))
                .withCoordinatorFlags("--foreign-change=adopt"));
        this.injector = new FaultInjector(cluster, random);
        this.data = cluster.slotData();
        this.writes = new ConfirmedWrites(cluster.addresses(), cluster.login(), slots, options.replicas());
    }

    private static HostLayout places(int nodes, int group) {
        Stream<String> agents = IntStream.rangeClosed(1, nodes).mapToObj(i -> "a" + i);
        Stream<String> coordinators = IntStream.rangeClosed(1, group).mapToObj(i -> "c" + i);
        return Boolean.getBoolean(NETWORK)
                ? HostLayout.on(
                        TestNetwork.create(Stream.concat(coordinators, agents).toList()))
                : HostLayout.LOOPBACK;
    }

    SystemCluster cluster() {
        return cluster;
    }

    /** Writes the test data and runs all rounds. Keeps the logs of the nodes if a round fails. */
    void runRounds(IntConsumer round) throws IOException {
        List<Integer> everywhere =
                IntStream.range(0, 160).mapToObj(i -> 100 * i).toList();
        data.fill("stays", everywhere, 2, 1).fill("moves", slots, 5, 1);
        try {
            IntStream.rangeClosed(1, Integer.getInteger(ROUNDS)).forEach(round);
        } catch (AssertionError | RuntimeException e) {
            cluster.keepNodeLogs();
            throw e;
        }
    }

    /** Saves RDBs on some nodes of a shard, and then changes keys. This makes it detectable when old data reappears. */
    void saveAndChangeKeys(String shard, int round) {
        for (String node : List.of(cluster.primary(shard), any(cluster.replicas(shard)))) {
            try (RedisProbe probe = cluster.probe(node)) {
                if (random.nextBoolean()) {
                    Await.asserted(SystemCluster.SOON, () -> probe.command("SAVE"));
                }
            }
        }
        Await.asserted(SystemCluster.START, () -> {
            data.reconnect(primaries(), cluster.login());
            data.delete("turns" + (round + 1) % 2);
            data.fill("turns" + round % 2, slots, 1, round).fill("changes", slots, 1, round);
        });
        cluster.shards().forEach(cluster::awaitReplicated);
    }

    /** Adds keys to the migrating slots. */
    void fill(String prefix, int perSlot) {
        data.fill(prefix, slots, perSlot, 1);
    }

    /** Deletes all keys, including those in the nodes' RDBs. */
    void empty() {
        cluster.shards().forEach(shard -> runWithRetries(cluster.primary(shard), "FLUSHALL"));
        cluster.shards().forEach(cluster::awaitReplicated);
        cluster.agents().names().forEach(node -> runWithRetries(node, "SAVE"));
    }

    private void runWithRetries(String node, String command) {
        Await.asserted(SystemCluster.SOON, () -> {
            try (RedisProbe probe = cluster.probe(node)) {
                probe.command(command);
            }
        });
    }

    /** Injects faults into the source shard, the target shard or both. Starts the migration in half of the rounds. */
    void injectDuringMigration(int round, String excluded) {
        MigrationIT.Pair pair = MigrationIT.pair(cluster);
        List<Hosts> ends = shuffled(List.of(hosts(pair.from()), hosts(pair.to())));
        List<StormFault> both =
                List.of(anyFaultBut(excluded), anyFaultBut(excluded)).subList(0, any(List.of(1, 2)));
        boolean moves = random.nextBoolean();
        System.out.println("round " + round + ": " + both + " of " + ends + (moves ? " during " + pair : ""));
        sleepUpTo(1000);
        if (moves) {
            Await.asserted(SystemCluster.START, () -> MigrationIT.move(cluster, pair.to(), 0));
        }
        sleepUpTo(1500);
        for (int i = 0; i < both.size(); i++) {
            inject(both.get(i), ends.get(i), ends.get(1 - i));
            sleepUpTo(1500);
        }
    }

    void awaitOperations() {
        Await.asserted(
                SystemCluster.START,
                () -> cluster.rest()
                        .get("/v1/operations")
                        .findValues("state")
                        .forEach(state -> assertThat(state.asText()).matches("done|aborted")));
    }

    /** Starts confirmed writes, which run until the keys are compared. */
    void startWrites() {
        writes.start();
    }

    /**
     * Checks that all keys are intact. The timeout is doubled, because nodes may have forgotten each other for a
     * minute.
     */
    void assertAllKeysIntact() {
        writes.stop();
        Await.asserted(SystemCluster.SOON.multipliedBy(2), () -> {
            data.reconnect(primaries(), cluster.login());
            assertThat(data.differences()).isEmpty();
            assertThat(writes.differencesAt(primaries())).isEmpty();
        });
        System.out.println("all keys intact, with " + writes);
    }

    /**
     * Checks that no shard has leftover keys. The next migration to that shard would mistake them for manually migrated
     * keys.
     */
    void assertNoLeftoverKeys() {
        Await.asserted(SystemCluster.SOON, () -> {
            for (String shard : cluster.shards()) {
                JsonNode owned = cluster.shard(shard);
                try (RedisProbe primary = cluster.probe(cluster.primary(shard))) {
                    assertThat(slots)
                            .as("slots of other shards with keys on %s", shard)
                            .filteredOn(slot -> !ClusterRestView.inSlots(owned, slot))
                            .allMatch(slot -> primary.command("CLUSTER", "COUNTKEYSINSLOT", slot.toString())
                                    .equals(0L));
                }
            }
        });
    }

    private List<HostAndPort> primaries() {
        return cluster.shards().stream()
                .map(shard -> cluster.server(cluster.primary(shard)).address())
                .toList();
    }

    Hosts hosts(String shard) {
        return new Hosts(shard, cluster.primary(shard), cluster.replicas(shard));
    }

    /**
     * Returns a random fault.
     *
     * @param excluded a regular expression for the faults that the test cannot tolerate; a crash replaces them
     */
    StormFault anyFaultBut(String excluded) {
        StormFault fault = any(faults);
        return fault.name().matches(excluded) ? StormFault.CRASH : fault;
    }

    /**
     * Injects a fault.
     *
     * @param other the other shard of the migration
     */
    void inject(StormFault fault, Hosts hosts, Hosts other) {
        if (fault.restartsFromFile()) {
            // Deleted keys can reappear if this hits a target right after a cutover. See the limits in
            // docs/design/slots.md.
            writes.allowDeletedKeysToReappear();
        }
        if (fault.name().matches("(SWITCHOVER|PAUSE|SHUTDOWN)_BY_HAND|LONG_SCRIPT")) {
            // TTLs can shift by the time that the target is stalled. See the limits in docs/design/slots.md.
            data.setExpiryTolerance(Duration.ofMinutes(1));
        }
        injector.inject(fault, hosts, other);
        if (fault.restartsFromFile() && fault.name().startsWith("RESTART")) {
            injector.resolveDataConflict(hosts.shard());
        }
    }

    /** Waits until the {@code CLUSTER FORGET} ban from {@link StormFault#CRASH_BESIDE_FORGOTTEN} has expired. */
    void awaitForgetExpiry() {
        injector.awaitForgetExpiry();
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> all) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    /** Sleeps for a random time, which varies the moment of a fault. */
    void sleepUpTo(int millis) {
        FaultInjector.sleep(random.nextInt(millis));
    }

    @Override
    public void close() {
        try (cluster) {
            writes.stop();
            data.close();
        }
    }
}

package io.slotkeeper.cli.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.cli.system.MigrationIT.Pair;
import io.slotkeeper.core.context.Bans;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.SlotData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Slots move back and forth between real servers while their hosts fail, at one end or both and without a rest in between; all keys are compared
 * after each. It finds what a server does by itself, of which the simulator knows nothing.
 */
class MoveStormIT {
    private static final String ROUNDS = "slotkeeper.storm.rounds";
    private static final String FAULTS = "slotkeeper.storm.faults";
    private static final String APPEND_ONLY = "slotkeeper.storm.append-only";
    private static final List<Integer> DOWN_MILLIS = List.of(0, 2000, 5000, 14_000);

    /** After so long Valkey introduces itself to those that have forgotten it. */
    private static final int NODE_TIMEOUT_MILLIS = 2000;

    private static final Duration AGREED_FOR = Duration.ofSeconds(2);

    private enum Fault {
        CRASH,
        REBOOT,
        REBOOT_OF_REPLICA,
        FREEZE,
        CRASH_WITH_LEADER,
        /** All nodes have been told to forget the primary at the other end of the move. */
        CRASH_BESIDE_FORGOTTEN,
        SWITCHOVER
    }

    /** How the move begins that a fault meets. */
    private enum Start {
        ORDERED,
        /** A tool has given up in the middle of some slots, and the move is ordered to finish them. */
        AFTER_A_TOOL,
        /** The same, but the fault comes before the order. */
        BY_A_TOOL
    }

    private record Strike(Fault fault, String shard) {}

    private final Random random = new Random();
    private final List<Fault> faults = Stream.of(Fault.values())
            .filter(fault -> fault.name().matches(System.getProperty(FAULTS, ".*")))
            .toList();
    private OptionalLong forgottenNanos = OptionalLong.empty();

    @Test
    void noKeyIsLost() throws IOException {
        int rounds = Integer.getInteger(ROUNDS, 0);
        assumeTrue(rounds > 0, "a round takes a quarter of a minute; ask for some with -D" + ROUNDS);
        assumeTrue(ClusterChecks.redisCliInstalled(), "no redis-cli here");
        List<Integer> everywhere =
                IntStream.range(0, 160).mapToObj(i -> 100 * i).toList();
        try (SystemCluster cluster = SystemCluster.start(SystemOptions.of("storm", 3, 1)
                        .withAgentsApart()
                        .withAppendOnly(Boolean.getBoolean(APPEND_ONLY))
                        .withCoordinatorFlags("--foreign-change=adopt"));
                SlotData data = new SlotData(cluster.addresses())
                        .fill("stays", everywhere, 2, 1)
                        .fill("moves", MigrationIT.slots(), 5, 1)) {
            try {
                IntStream.rangeClosed(1, rounds).forEach(round -> play(cluster, data, round));
            } catch (AssertionError | RuntimeException e) {
                cluster.keepLogsOfNodes();
                throw e;
            }
        }
    }

    private void play(SystemCluster cluster, SlotData data, int round) {
        Pair pair = MigrationIT.pair(cluster);
        Start start = any(List.of(Start.values()));
        List<Strike> strikes = strikes(pair, start);
        System.out.println("round " + round + ": " + strikes + " during " + pair + ", " + start);
        saveSome(cluster, pair);
        change(cluster, data, round);
        OptionalLong ordered = begin(cluster, start, pair);

        strikes.forEach(strike -> strike(cluster, strike.fault, pair, strike.shard));

        cluster.heal();
        if (ordered.isEmpty()) {
            // Before the order, which would find keys that are stranded at its target.
            assertAllThere(cluster, data);
        }
        long id = ordered.orElseGet(() -> order(cluster, pair));
        Await.asserted(SystemCluster.START, () -> assertThat(
                        cluster.rest().get("/v1/operations/" + id).toString())
                .contains("\"state\":\"done\""));
        assertAllThere(cluster, data);
    }

    private List<Strike> strikes(Pair pair, Start start) {
        List<String> ends = new ArrayList<>(List.of(pair.from(), pair.to()));
        Collections.shuffle(ends, random);
        List<Strike> both =
                ends.stream().map(shard -> new Strike(any(faults), shard)).toList();
        // A second fault while a half-moved slot cannot be marked is beyond the limits in docs/design/slots.md.
        boolean unmarked = start != Start.ORDERED
                && both.stream().anyMatch(strike -> strike.fault == Fault.CRASH_BESIDE_FORGOTTEN);
        return both.subList(0, unmarked ? 1 : any(List.of(1, 1, 2)));
    }

    /** Nodes may not know each other for a minute. */
    private static void assertAllThere(SystemCluster cluster, SlotData data) {
        Await.asserted(SystemCluster.SOON.multipliedBy(2), () -> assertThat(data.differencesAt(cluster.addresses()))
                .isEmpty());
    }

    /** Their dumps will be older than the move. */
    private void saveSome(SystemCluster cluster, Pair pair) {
        for (String node : List.of(cluster.primary(pair.from()), any(cluster.replicas(pair.from())))) {
            try (RedisProbe probe = cluster.probe(node)) {
                if (random.nextBoolean()) {
                    Await.asserted(SystemCluster.SOON, () -> probe.command("SAVE"));
                }
            }
        }
    }

    /** So that it shows when an older copy of a key comes back. */
    private static void change(SystemCluster cluster, SlotData data, int round) {
        Await.asserted(SystemCluster.START, () -> {
            data.delete("turns" + (round + 1) % 2);
            data.fill("turns" + round % 2, MigrationIT.slots(), 1, round)
                    .fill("changes", MigrationIT.slots(), 1, round);
        });
        cluster.shards().forEach(cluster::awaitReplicated);
    }

    /** Returns the operation, if there is one yet. */
    private OptionalLong begin(SystemCluster cluster, Start start, Pair pair) {
        if (start != Start.ORDERED) {
            // A tool begins only where all nodes agree, and not just for the moment after an introduction.
            forgottenNanos.ifPresent(since -> Await.pass(since, Duration.ofMillis(Bans.MILLIS)));
            Await.asserted(
                    SystemCluster.START,
                    () -> Await.throughout(AGREED_FOR, () -> ClusterChecks.assertCleanForRedisCli(cluster)));
            try (ByHand tool = new ByHand(cluster, pair.from(), pair.to())) {
                MigrationIT.slots().stream().filter(slot -> slot % 50 == 1).forEach(slot -> tool.begin(slot, 2));
            }
            // What a tool has moved is lost with a target whose replica has not heard of it.
            cluster.awaitReplicated(pair.from());
            cluster.awaitReplicated(pair.to());
        }
        OptionalLong ordered = start == Start.BY_A_TOOL ? OptionalLong.empty() : OptionalLong.of(order(cluster, pair));
        pass(random.nextInt(600));
        return ordered;
    }

    /** It is refused while the leader finishes a slot by itself. */
    private static long order(SystemCluster cluster, Pair pair) {
        AtomicLong id = new AtomicLong();
        Await.asserted(SystemCluster.START, () -> id.set(MigrationIT.move(cluster, pair.to(), 0)));
        return id.get();
    }

    private void strike(SystemCluster cluster, Fault fault, Pair pair, String shard) {
        String primary = cluster.primary(shard);
        switch (fault) {
            case CRASH -> crash(cluster, primary);
            case REBOOT -> reboot(cluster, primary);
            case REBOOT_OF_REPLICA -> reboot(cluster, cluster.replicas(shard).get(0));
            case FREEZE -> freeze(cluster, primary);
            case CRASH_WITH_LEADER -> {
                cluster.coordinator().kill9();
                cluster.restartCoordinator();
                crash(cluster, primary);
                cluster.awaitCoordinator();
            }
            case CRASH_BESIDE_FORGOTTEN -> {
                forget(cluster, shard.equals(pair.from()) ? pair.to() : pair.from(), primary);
                crash(cluster, cluster.primary(shard));
            }
            case SWITCHOVER -> cluster.cli("switchover", shard);
        }
    }

    private void forget(SystemCluster cluster, String shard, String node) {
        String id = cluster.nodeId(cluster.primary(shard));
        try (RedisProbe probe = cluster.probe(node)) {
            Await.asserted(SystemCluster.START, () -> probe.command("CLUSTER", "FORGET", id));
        }
        forgottenNanos = OptionalLong.of(System.nanoTime());
        pass(2 * NODE_TIMEOUT_MILLIS);
    }

    private void crash(SystemCluster cluster, String node) {
        cluster.server(node).kill9();
        pass(any(DOWN_MILLIS));
    }

    /** The node is back long before its agent. */
    private void reboot(SystemCluster cluster, String node) {
        cluster.agent(node).kill9();
        crash(cluster, node);
        cluster.server(node).start().awaitAnswering(SystemCluster.SOON);
        try (RedisProbe probe = cluster.probe(node)) {
            probe.command("CONFIG", "SET", "cluster-node-timeout", Integer.toString(NODE_TIMEOUT_MILLIS));
        }
        pass(2 * NODE_TIMEOUT_MILLIS);
    }

    private void freeze(SystemCluster cluster, String node) {
        cluster.agent(node).freeze();
        cluster.server(node).sigstop();
        pass(any(DOWN_MILLIS));
        cluster.server(node).sigcont();
        cluster.agent(node).thaw();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** How long a fault lasts is part of it. */
    private static void pass(int millis) {
        Await.pass(System.nanoTime(), Duration.ofMillis(millis));
    }
}

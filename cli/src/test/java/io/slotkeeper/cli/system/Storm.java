package io.slotkeeper.cli.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.context.Bans;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.SlotData;
import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.TestNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/** A cluster of three shards with keys in them, whose hosts fail at random, for as many rounds as were asked for. */
final class Storm implements AutoCloseable {
    private static final String ROUNDS = "slotkeeper.storm.rounds";
    private static final String FAULTS = "slotkeeper.storm.faults";
    private static final String APPEND_ONLY = "slotkeeper.storm.append-only";
    private static final String ATOMIC = "slotkeeper.storm.atomic";
    private static final String REPLICAS = "slotkeeper.storm.replicas";
    private static final String NETWORK = "slotkeeper.storm.network";
    private static final int SHARDS = 3;
    private static final int HANG_UPS = 10;
    private static final List<Integer> DOWN_MILLIS = List.of(0, 2000, 5000, 14_000);

    /** After so long Valkey introduces itself to those that have forgotten it. */
    private static final int NODE_TIMEOUT_MILLIS = 2000;

    enum Fault {
        CRASH,
        REBOOT,
        REBOOT_OF_REPLICA,
        FREEZE,
        /** The node alone stands still. */
        HANG,
        /** It closes the connections of all clients and replicas. */
        HANG_UP,
        CRASH_OF_AGENT,
        CRASH_WITH_LEADER,
        CRASH_OF_AGENT_WITH_LEADER,
        FREEZE_OF_LEADER,
        /** The primary starts again, once or twice, before the leader does. */
        RESTART_WITHOUT_LEADER,
        /** Every process of the shard ends. */
        BLACKOUT,
        /** Those of the other end too, and the leader. */
        BLACKOUT_WITH_LEADER,
        /** All nodes have been told to forget the primary at the other end of the move. */
        CRASH_BESIDE_FORGOTTEN,
        SWITCHOVER,
        CUT,
        CUT_INWARDS,
        CUT_OUTWARDS,
        CUT_FROM_OTHER_END,
        /** The two primaries reach nobody but each other. */
        CUT_WITH_OTHER_END,
        /** The same for a primary and the coordinator. */
        CUT_WITH_LEADER;

        /** The primary starts from its append-only file, and nobody has replaced it by then. */
        boolean restartsFromFile() {
            return Boolean.getBoolean(APPEND_ONLY) && name().matches("RESTART.*|BLACKOUT.*");
        }

        boolean isPossible() {
            return (!name().startsWith("CUT") || Boolean.getBoolean(NETWORK))
                    && (!name().startsWith("BLACKOUT") || Boolean.getBoolean(APPEND_ONLY));
        }
    }

    /** A shard and the agents of its nodes, at one moment. */
    record Hosts(String shard, String primary, List<String> replicas) {
        Stream<String> all() {
            return Stream.concat(Stream.of(primary), replicas.stream());
        }
    }

    private final Random random = new Random();
    private final List<Fault> faults = Stream.of(Fault.values())
            .filter(fault -> fault.isPossible() && fault.name().matches(System.getProperty(FAULTS, ".*")))
            .toList();
    private final SystemCluster cluster;
    private final SlotData data;
    private final ConfirmedWrites writes;
    private final List<Integer> slots;
    private OptionalLong forgottenNanos = OptionalLong.empty();

    /** @param slots those that will move */
    Storm(String name, List<Integer> slots) {
        assumeTrue(Integer.getInteger(ROUNDS, 0) > 0, "a round takes up to minutes; ask for some with -D" + ROUNDS);
        this.slots = slots;
        SystemOptions options = SystemOptions.of(name, SHARDS, Integer.getInteger(REPLICAS, 1));
        this.cluster = SystemCluster.start(options.withPlaces(places(options.nodes()))
                .withAgentsApart()
                .withAppendOnly(Boolean.getBoolean(APPEND_ONLY))
                .withCoordinatorFlags("--foreign-change=adopt", "--migrate-atomic=" + Boolean.getBoolean(ATOMIC)));
        this.data = new SlotData(cluster.addresses());
        this.writes = new ConfirmedWrites(cluster.addresses(), slots, options.replicas());
    }

    private static Places places(int nodes) {
        Stream<String> agents = IntStream.rangeClosed(1, nodes).mapToObj(i -> "a" + i);
        return Boolean.getBoolean(NETWORK)
                ? Places.on(TestNetwork.create(
                        Stream.concat(Stream.of("c1"), agents).toList()))
                : Places.LOOPBACK;
    }

    SystemCluster cluster() {
        return cluster;
    }

    /** The logs of the nodes are kept if a round fails. */
    void blow(IntConsumer round) throws IOException {
        List<Integer> everywhere =
                IntStream.range(0, 160).mapToObj(i -> 100 * i).toList();
        data.fill("stays", everywhere, 2, 1).fill("moves", slots, 5, 1);
        try {
            IntStream.rangeClosed(1, Integer.getInteger(ROUNDS)).forEach(round);
        } catch (AssertionError | RuntimeException e) {
            cluster.keepLogsOfNodes();
            throw e;
        }
    }

    /** Some nodes of a shard save, and then keys change: so it shows when an older copy of one comes back. */
    void age(String shard, int round) {
        for (String node : List.of(cluster.primary(shard), any(cluster.replicas(shard)))) {
            try (RedisProbe probe = cluster.probe(node)) {
                if (random.nextBoolean()) {
                    Await.asserted(SystemCluster.SOON, () -> probe.command("SAVE"));
                }
            }
        }
        Await.asserted(SystemCluster.START, () -> {
            data.reconnect(primaries());
            data.delete("turns" + (round + 1) % 2);
            data.fill("turns" + round % 2, slots, 1, round).fill("changes", slots, 1, round);
        });
        cluster.shards().forEach(cluster::awaitReplicated);
    }

    /** Until the keys are compared. */
    void write() {
        writes.start();
    }

    /** Nodes may not know each other for a minute. */
    void assertAllThere() {
        writes.stop();
        Await.asserted(SystemCluster.SOON.multipliedBy(2), () -> {
            data.reconnect(primaries());
            assertThat(data.differences()).isEmpty();
            assertThat(writes.differencesAt(primaries())).isEmpty();
        });
        System.out.println("all there, with " + writes);
    }

    private List<HostAndPort> primaries() {
        return cluster.shards().stream()
                .map(shard -> cluster.server(cluster.primary(shard)).address())
                .toList();
    }

    Hosts hosts(String shard) {
        return new Hosts(shard, cluster.primary(shard), cluster.replicas(shard));
    }

    Fault anyFault() {
        return any(faults);
    }

    /** @param other the other end of a move */
    void strike(Fault fault, Hosts hosts, Hosts other) {
        if (fault.restartsFromFile()) {
            // If it hits a target right after a switch: a limit in docs/design/slots.md.
            writes.letDeletedKeysComeBack();
        }
        switch (fault) {
            case CRASH -> crash(hosts.primary);
            case REBOOT -> reboot(hosts.primary);
            case REBOOT_OF_REPLICA -> reboot(any(hosts.replicas));
            case FREEZE -> freeze(hosts.primary);
            case HANG -> hang(hosts.primary);
            case HANG_UP -> hangUp(hosts.primary);
            case CRASH_OF_AGENT -> crashAgent(hosts.primary);
            case CRASH_WITH_LEADER -> whileLeaderRestarts(() -> crash(hosts.primary));
            case CRASH_OF_AGENT_WITH_LEADER -> whileLeaderRestarts(() -> crashAgent(hosts.primary));
            case FREEZE_OF_LEADER -> {
                cluster.coordinator().freeze();
                pass(any(DOWN_MILLIS));
                cluster.coordinator().thaw();
            }
            case RESTART_WITHOUT_LEADER ->
                withoutLeader(() -> {
                    for (int left = any(List.of(1, 2)); left > 0; left--) {
                        restart(hosts.primary);
                    }
                });
            case BLACKOUT -> blackout(hosts.all());
            case BLACKOUT_WITH_LEADER ->
                withoutLeader(
                        () -> blackout(Stream.concat(hosts.all(), other.all()).distinct()));
            case CRASH_BESIDE_FORGOTTEN -> {
                forget(other.primary, hosts.primary);
                crash(cluster.primary(hosts.shard));
            }
            case SWITCHOVER -> cluster.cli("switchover", hosts.shard);
            case CUT -> cut(network -> network.cut(cluster.host(hosts.primary)));
            case CUT_INWARDS -> cut(network -> network.cutIn(cluster.host(hosts.primary)));
            case CUT_OUTWARDS -> cut(network -> network.cutOut(cluster.host(hosts.primary)));
            case CUT_FROM_OTHER_END ->
                cut(network -> network.cutBetween(hostsOf(hosts.primary), hostsOf(other.primary)));
            case CUT_WITH_OTHER_END -> cut(network -> network.island(hostsOf(hosts.primary, other.primary)));
            case CUT_WITH_LEADER -> cut(network -> network.island(hostsOf(hosts.primary, "c1")));
        }
    }

    /** Waits until nobody has to forget a node any more that {@link Fault#CRASH_BESIDE_FORGOTTEN} has named. */
    void outlastBans() {
        forgottenNanos.ifPresent(since -> Await.pass(since, Duration.ofMillis(Bans.MILLIS)));
    }

    private void forget(String forgotten, String node) {
        String id = cluster.nodeId(forgotten);
        try (RedisProbe probe = cluster.probe(node)) {
            Await.asserted(SystemCluster.START, () -> probe.command("CLUSTER", "FORGET", id));
        }
        forgottenNanos = OptionalLong.of(System.nanoTime());
        pass(2 * NODE_TIMEOUT_MILLIS);
    }

    private void crash(String node) {
        cluster.server(node).kill9();
        pass(any(DOWN_MILLIS));
    }

    private void crashAgent(String node) {
        cluster.agent(node).kill9();
        pass(any(DOWN_MILLIS));
    }

    private void whileLeaderRestarts(Runnable fault) {
        cluster.coordinator().kill9();
        cluster.restartCoordinator();
        fault.run();
        cluster.awaitCoordinator();
    }

    private void withoutLeader(Runnable fault) {
        cluster.coordinator().kill9();
        fault.run();
        cluster.restartCoordinator();
        cluster.awaitCoordinator();
    }

    /** For long enough to take writes, if nothing fences it. */
    private void restart(String node) {
        cluster.server(node).kill9();
        cluster.server(node).start().awaitAnswering(SystemCluster.SOON);
        pass(2 * NODE_TIMEOUT_MILLIS);
    }

    private void blackout(Stream<String> nodes) {
        List<String> all = shuffled(nodes.toList());
        all.forEach(node -> cluster.agent(node).kill9());
        all.forEach(node -> cluster.server(node).kill9());
        pass(any(DOWN_MILLIS));
        cluster.agents().startMissing();
    }

    private void hang(String node) {
        cluster.server(node).sigstop();
        pass(any(DOWN_MILLIS));
        // Its agent may have ended it.
        if (cluster.server(node).isAlive()) {
            cluster.server(node).sigcont();
        }
    }

    private void hangUp(String node) {
        for (int i = 0; i < HANG_UPS && cluster.server(node).isAlive(); i++) {
            try (RedisProbe probe = cluster.probe(node)) {
                probe.command("CLIENT", "KILL", "TYPE", any(List.of("normal", "replica")));
            }
            passUpTo(300);
        }
    }

    /** The node is back long before its agent. */
    private void reboot(String node) {
        cluster.agent(node).kill9();
        crash(node);
        cluster.server(node).start().awaitAnswering(SystemCluster.SOON);
        try (RedisProbe probe = cluster.probe(node)) {
            probe.command("CONFIG", "SET", "cluster-node-timeout", Integer.toString(NODE_TIMEOUT_MILLIS));
        }
        pass(2 * NODE_TIMEOUT_MILLIS);
    }

    private void freeze(String node) {
        cluster.agent(node).freeze();
        cluster.server(node).sigstop();
        pass(any(DOWN_MILLIS));
        cluster.server(node).sigcont();
        cluster.agent(node).thaw();
    }

    private void cut(Consumer<TestNetwork> cut) {
        cut.accept(cluster.network());
        pass(any(DOWN_MILLIS.subList(1, DOWN_MILLIS.size())));
        cluster.network().heal();
    }

    private List<Host> hostsOf(String... parts) {
        return Stream.of(parts).distinct().map(cluster::host).toList();
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> all) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    /** When a fault comes is part of it. */
    void passUpTo(int millis) {
        pass(random.nextInt(millis));
    }

    private static void pass(int millis) {
        Await.pass(System.nanoTime(), Duration.ofMillis(millis));
    }

    @Override
    public void close() {
        try (cluster) {
            writes.stop();
            data.close();
        }
    }
}

package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.observation.ForgetBlacklist;
import io.slotkeeper.system.Storm.Hosts;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.TestNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Injects the faults of a {@link Storm} into processes and network links, and chooses their duration. */
final class FaultInjector {
    private static final int DISCONNECTS = 10;
    private static final List<Integer> DOWN_MILLIS = List.of(0, 2000, 5000, 14_000);
    private static final List<String> STALL_MILLIS = List.of("300", "1500", "7000");

    /** After this time Valkey reintroduces itself to nodes that have forgotten it. */
    private static final int NODE_TIMEOUT_MILLIS = 2000;

    private final SystemCluster cluster;
    private final ManualCommands manualCommands;
    private final Shortages shortages;
    private final Random random;
    private OptionalLong forgottenNanos = OptionalLong.empty();

    FaultInjector(SystemCluster cluster, Random random) {
        this.cluster = cluster;
        this.manualCommands = new ManualCommands(cluster);
        this.shortages = new Shortages(cluster);
        this.random = random;
    }

    /**
     * Injects a fault.
     *
     * @param other the other shard of the migration
     */
    void inject(StormFault fault, Hosts hosts, Hosts other) {
        switch (fault) {
            case CRASH -> crash(hosts.primary());
            case REBOOT -> reboot(hosts.primary());
            case REBOOT_OF_REPLICA -> reboot(any(hosts.replicas()));
            case FREEZE -> freeze(hosts.primary());
            case HANG -> hang(hosts.primary());
            case HANG_OF_REPLICA -> hang(any(hosts.replicas()));
            case FREEZE_OF_AGENT -> freeze(cluster.agent(hosts.primary()));
            case HANG_UP -> disconnectClients(hosts.primary());
            case CRASH_OF_AGENT -> crashAgent(hosts.primary());
            case CRASH_WITH_LEADER -> whileLeaderRestarts(() -> crash(hosts.primary()));
            case CRASH_OF_AGENT_WITH_LEADER -> whileLeaderRestarts(() -> crashAgent(hosts.primary()));
            case FREEZE_OF_LEADER -> freeze(cluster.coordinator(leader()));
            case STOP_OF_AGENT -> stop(cluster.agent(hosts.primary()));
            case STOP_OF_HOST -> stopHost(hosts.primary());
            case STOP_OF_LEADER -> stopLeader();
            case LOSS_OF_DATA -> loseData(hosts.primary());
            case LOSS_OF_DISK -> loseDisk(hosts.shard(), hosts.primary());
            case LOSS_OF_DISK_OF_REPLICA -> loseDisk(hosts.shard(), any(hosts.replicas()));
            case SHORTAGE_OF_MEMORY -> shortages.exhaust("maxmemory", hosts.primary(), any(DOWN_MILLIS));
            case SHORTAGE_OF_CONNECTIONS -> shortages.exhaust("maxclients", hosts.primary(), any(DOWN_MILLIS));
            case SHORTAGE_OF_DISK -> shortages.exhaustDisk(hosts.primary(), any(DOWN_MILLIS));
            case RESTART_WITHOUT_LEADER ->
                withoutLeader(() -> {
                    for (int left = any(List.of(1, 2)); left > 0; left--) {
                        restart(hosts.primary());
                    }
                });
            case RESTART_FROM_SHORT_FILE -> withoutLeader(() -> restartFromTruncatedAof(hosts.primary()));
            case BLACKOUT -> blackout(hosts.all());
            case BLACKOUT_WITH_LEADER ->
                withoutLeader(
                        () -> blackout(Stream.concat(hosts.all(), other.all()).distinct()));
            case CRASH_BESIDE_FORGOTTEN -> {
                forget(other.primary(), hosts.primary());
                crash(cluster.primary(hosts.shard()));
            }
            case SWITCHOVER -> cluster.cli("switchover", hosts.shard());
            case FAILOVER -> cluster.cli("failover", hosts.shard());
            case DRAIN -> {
                if (cluster.cli("drain", hosts.primary()).code() == 0) {
                    stopHost(hosts.primary());
                }
            }
            case RESTART_IN_MAINTENANCE -> inMaintenance(() -> restart(hosts.primary()));
            case FORCED_SWITCHOVER_BY_HAND ->
                manualCommands.send(any(hosts.replicas()), "CLUSTER", "FAILOVER", "FORCE");
            case SWITCHOVER_BY_HAND -> manualCommands.send(any(hosts.replicas()), "CLUSTER", "FAILOVER");
            case TAKEOVER_BY_HAND -> manualCommands.send(any(hosts.replicas()), "CLUSTER", "FAILOVER", "TAKEOVER");
            case REPLICATE_BY_HAND ->
                manualCommands.send(any(hosts.replicas()), "CLUSTER", "REPLICATE", cluster.nodeId(other.primary()));
            case RESET_OF_REPLICA_BY_HAND -> manualCommands.send(any(hosts.replicas()), "CLUSTER", "RESET");
            case PAUSE_BY_HAND -> manualCommands.send(hosts.primary(), "CLIENT", "PAUSE", any(STALL_MILLIS));
            case SHUTDOWN_BY_HAND -> manualCommands.send(hosts.primary(), "SHUTDOWN", "SAVE");
            case LONG_SCRIPT ->
                manualCommands.send(hosts.primary(), "EVAL", ManualCommands.BUSY_SCRIPT, "0", any(STALL_MILLIS));
            case CUT -> cut(network -> network.cut(cluster.host(hosts.primary())));
            case CUT_INWARDS -> cut(network -> network.cutIn(cluster.host(hosts.primary())));
            case CUT_OUTWARDS -> cut(network -> network.cutOut(cluster.host(hosts.primary())));
            case CUT_FROM_OTHER_END ->
                cut(network -> network.cutBetween(hostsOf(hosts.primary()), hostsOf(other.primary())));
            case CUT_WITH_OTHER_END -> cut(network -> network.island(hostsOf(hosts.primary(), other.primary())));
            case CUT_WITH_LEADER -> cut(network -> network.island(hostsOf(hosts.primary(), leader())));
        }
    }

    void awaitForgetExpiry() {
        forgottenNanos.ifPresent(since -> Await.sleepUntilElapsed(since, Duration.ofMillis(ForgetBlacklist.MILLIS)));
    }

    private void forget(String forgotten, String node) {
        String id = cluster.nodeId(forgotten);
        try (RedisProbe probe = cluster.probe(node)) {
            Await.asserted(SystemCluster.START, () -> probe.command("CLUSTER", "FORGET", id));
        }
        forgottenNanos = OptionalLong.of(System.nanoTime());
        sleep(2 * NODE_TIMEOUT_MILLIS);
    }

    private void crash(String node) {
        cluster.server(node).kill9();
        sleep(any(DOWN_MILLIS));
    }

    private void crashAgent(String node) {
        cluster.agent(node).kill9();
        sleep(any(DOWN_MILLIS));
    }

    private void stop(JavaProcess process) {
        process.terminate();
        process.awaitExit(SystemCluster.START);
        sleep(any(DOWN_MILLIS));
        process.start();
    }

    private void stopLeader() {
        String leader = leader();
        stop(cluster.coordinator(leader));
        cluster.awaitCoordinator(leader);
    }

    private void stopHost(String node) {
        cluster.agent(node).terminate();
        cluster.server(node).stop();
        cluster.agent(node).awaitExit(SystemCluster.START);
        sleep(any(DOWN_MILLIS));
    }

    private void loseData(String node) {
        cluster.server(node).restartEmpty();
        sleep(any(DOWN_MILLIS));
    }

    /** Restarts a node without its disk, and then replaces the old node as the history advises. */
    private void loseDisk(String shard, String node) {
        String former = cluster.nodeId(node);
        cluster.agent(node).kill9();
        crash(node);
        try {
            Files.delete(cluster.server(node).options().directory().resolve("nodes.conf"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster.server(node).restartEmpty();
        runWithRetries("add-replica", shard, "--nodes", node, "--detach");
        runWithRetries("remove-replica", former, "--detach");
    }

    private void inMaintenance(Runnable fault) {
        cluster.cli("pause");
        fault.run();
        runWithRetries("resume");
    }

    private void runWithRetries(String... arguments) {
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            CommandResult result = cluster.cli(arguments);
            assertThat(result.code()).as(result.toString()).isZero();
        });
    }

    /** Returns the leader. A single coordinator is not queried, because that would delay the fault. */
    private String leader() {
        List<String> group = cluster.coordinatorIds();
        return group.size() == 1 ? group.get(0) : cluster.leader();
    }

    private void whileLeaderRestarts(Runnable fault) {
        String leader = leader();
        cluster.coordinator(leader).kill9();
        cluster.coordinator(leader).start();
        fault.run();
        cluster.awaitCoordinator(leader);
    }

    private void withoutLeader(Runnable fault) {
        String leader = leader();
        cluster.coordinator(leader).kill9();
        fault.run();
        cluster.coordinator(leader).start();
        cluster.awaitCoordinator(leader);
    }

    /** Restarts a node, and waits long enough for it to accept writes unless it is fenced. */
    private void restart(String node) {
        cluster.server(node).kill9();
        cluster.server(node).start().awaitAnswering(SystemCluster.SOON);
        sleep(2 * NODE_TIMEOUT_MILLIS);
    }

    private void restartFromTruncatedAof(String node) {
        cluster.server(node).kill9();
        new AppendOnlyFile(cluster.server(node)).truncateAfterLastMarker(bytes -> random.nextInt(bytes + 1));
        restart(node);
    }

    /**
     * Waits until the replication links are up. If an operator has to choose between data sets, fails over to keep the
     * writes that the replicas confirmed.
     */
    void resolveDataConflict(String shard) {
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            if (cluster.shard(shard).path("findings").findValuesAsText("code").contains("COPY_WITHHELD")) {
                cluster.cli("failover", shard);
            }
            for (String replica : cluster.replicas(shard)) {
                try (RedisProbe probe = cluster.probe(replica)) {
                    assertThat(probe.role().linkUp()).as("link of " + replica).isTrue();
                }
            }
        });
    }

    private void blackout(Stream<String> nodes) {
        List<String> all = nodes.toList();
        all.forEach(node -> cluster.agent(node).kill9());
        all.forEach(node -> cluster.server(node).kill9());
        sleep(any(DOWN_MILLIS));
        cluster.agents().startMissing();
    }

    private void hang(String node) {
        cluster.server(node).sigstop();
        sleep(any(DOWN_MILLIS));
        cluster.server(node).sigcontUnlessKilled();
    }

    private void disconnectClients(String node) {
        for (int i = 0; i < DISCONNECTS && cluster.server(node).isAlive(); i++) {
            try (RedisProbe probe = cluster.probe(node)) {
                probe.command("CLIENT", "KILL", "TYPE", any(List.of("normal", "replica")));
            }
            sleep(random.nextInt(300));
        }
    }

    /** Kills a node and its agent, and restarts the node long before the agent. */
    private void reboot(String node) {
        cluster.agent(node).kill9();
        crash(node);
        cluster.server(node).start().awaitAnswering(SystemCluster.SOON);
        try (RedisProbe probe = cluster.probe(node)) {
            probe.command("CONFIG", "SET", "cluster-node-timeout", Integer.toString(NODE_TIMEOUT_MILLIS));
        }
        sleep(2 * NODE_TIMEOUT_MILLIS);
    }

    private void freeze(String node) {
        cluster.agent(node).freeze();
        cluster.server(node).sigstop();
        sleep(any(DOWN_MILLIS));
        cluster.server(node).sigcont();
        cluster.agent(node).thaw();
    }

    private void freeze(JavaProcess process) {
        process.freeze();
        sleep(any(DOWN_MILLIS));
        process.thaw();
    }

    private void cut(Consumer<TestNetwork> cut) {
        cut.accept(cluster.network());
        sleep(any(DOWN_MILLIS.subList(1, DOWN_MILLIS.size())));
        cluster.network().heal();
    }

    private List<Host> hostsOf(String... parts) {
        return Stream.of(parts).distinct().map(cluster::host).toList();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static void sleep(int millis) {
        Await.sleepUntilElapsed(System.nanoTime(), Duration.ofMillis(millis));
    }
}

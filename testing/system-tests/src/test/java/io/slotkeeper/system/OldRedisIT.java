package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests Redis 6.2, the oldest supported version, with the binary from the embedded-redis library. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class OldRedisIT implements PrintLogs.Source {
    /** The index of the config epoch in a line of nodes.conf: ID, address, flags, primary, ping, pong, config epoch. */
    private static final int EPOCH = 6;

    private SystemCluster cluster;

    @BeforeAll
    void start() {
        RedisBinary embedded = RedisBinary.embedded();
        assertThat(embedded.version()).startsWith("6.2");
        cluster =
                SystemCluster.start(SystemOptions.of("redis62", 2, 1).inOneJvm().withBinary(embedded));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @BeforeEach
    void heal() {
        cluster.heal();
    }

    @Test
    void failsOver() {
        ClusterChecks.assertServes(cluster, 2, 1);
        String former = cluster.primary("s1");
        String successor = cluster.replicas("s1").get(0);
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            long killed = cluster.server(former).kill9();
            load.awaitAckSentAfter(killed, slot -> true, SystemCluster.SOON);
            // The new primary accepts writes one commit before the slot map shows it.
            Await.asserted(
                    SystemCluster.SOON, () -> assertThat(cluster.primary("s1")).isEqualTo(successor));
        }
        cluster.heal();
        assertThat(cluster.replicas("s1")).containsExactly(former);
    }

    @Test
    void switchesOver() {
        String successor = cluster.replicas("s1").get(0);
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            Promote.bySwitchover(cluster.rest(), "s1");
            load.awaitMore(100, SystemCluster.SOON);
            HistoryChecker.Report report = cluster.checker().check(load.stop());
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
        assertThat(cluster.primary("s1")).isEqualTo(successor);
    }

    /**
     * The node sees the former owner, whose config epoch has risen since, before it sees the current owner. Without a
     * repair the node would never accept the current owner.
     */
    @Test
    void aNodeThatWasDownDuringAMigrationLearnsTheNewOwner() throws IOException {
        String viewer = cluster.replicas("s1").get(0);
        String former = cluster.nodeId(cluster.primary("s1"));
        String present = cluster.nodeId(cluster.primary("s2"));
        cluster.server(viewer).kill9();
        move("0-9", "s2");
        move("16000-16009", "s1");
        long since = cluster.historyEnd();
        try (RedisProbe probe = cluster.probe(cluster.primary("s1"))) {
            Path view = cluster.server(viewer).options().directory().resolve("nodes.conf");
            List<String> lines = Files.readAllLines(view).stream()
                    .map(line ->
                            line.startsWith(former) ? withEpoch(line, probe.clusterInfo("cluster_my_epoch")) : line)
                    .toList();
            Files.write(view, lines);
        }
        cluster.server(viewer).restart();
        cluster.awaitHistory(since, "s1", "DECISION_NOTED", "OLD_VIEW");
        try (RedisProbe probe = cluster.probe(viewer)) {
            Await.until(
                    SystemCluster.SOON,
                    () -> probe.command("CLUSTER", "NODES").toString(),
                    () -> probe.clusterNodes().stream()
                            .anyMatch(node ->
                                    node.id().equals(present) && node.slots().contains(0)));
        }
        assertThat(cluster.owns("s2", 0)).isTrue();
    }

    private void move(String slots, String shard) {
        CommandResult moved = cluster.cli("move", "--slots", slots, "--to", shard);
        assertThat(moved.code()).as(moved.toString()).isZero();
    }

    private static String withEpoch(String line, String epoch) {
        String[] fields = line.split(" ", -1);
        fields[EPOCH] = epoch;
        return String.join(" ", fields);
    }
}

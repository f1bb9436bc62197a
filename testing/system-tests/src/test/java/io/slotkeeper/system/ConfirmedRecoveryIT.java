package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.RedisBinary;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Double faults after which a group with {@code --write-safety confirmed} continues without the operator. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class ConfirmedRecoveryIT implements PrintLogs.Source {
    private static final String GROUP = "orders";

    private SystemCluster cluster;
    private ShardFixture shard;
    private LedgerWriter writer;

    @BeforeAll
    void start() {
        assumeTrue(RedisBinary.find().major() >= 7, "this server has no functions");
        cluster = SystemCluster.start(SystemOptions.ofGroups("confirmed-recovery", List.of(GROUP), 2)
                .withAppendOnly(true)
                .withAgentJvms(index -> index == 2 ? "a3" : "agents")
                .withCoordinatorFlags("--write-safety=confirmed", "--failover-min-interval=0s"));
        shard = new ShardFixture(cluster, GROUP);
        writer = new LedgerWriter(shard, "recovery", WriteRule.CONFIRMED);
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void writeToTheFirstNode() {
        cluster.heal();
        makePrimary("a1", "a2", "a3");
        writer.start();
        writer.awaitWrite();
    }

    @AfterEach
    void stopWriting() {
        writer.stop();
    }

    @Test
    void allServersAreStoppedInOrder() {
        awaitRecorded(recorded -> true);

        List.of("a3", "a2", "a1").forEach(agent -> cluster.server(agent).stop(SOON));

        shard.startMissing();

        assertConfirmsAgain();
    }

    @Test
    void allServersCrashAndThePrimaryHasSyncedEveryWrite() {
        cluster.agents()
                .reconfigure("a2", options -> options.withLine("appendfsync always"))
                .start();
        makePrimary("a2", "a1", "a3");
        writer.awaitWrite();
        awaitRecorded(recorded -> recorded.path(cluster.nodeId("a2")).asBoolean());

        List.of("a1", "a3", "a2").forEach(agent -> cluster.server(agent).close());

        shard.startMissing();

        assertConfirmsAgain();
    }

    /** All nodes have the same address, so the primary must drop the silent link by itself. */
    @Test
    void thePrimaryCrashesLongAfterAReplicaHasGoneSilent() {
        long since = cluster.historyEnd();
        shard.command("a1", "CONFIG", "SET", "repl-timeout", "4");
        cluster.agent("a3").freeze();
        cluster.server("a3").sigstop();
        try {
            Await.asserted(SOON, () -> assertThat(shard.codes(since)).contains("REPLICAS_BARRED"));
            cluster.server("a1").close();
            Await.asserted(SOON, () -> assertThat(shard.primary()).isEqualTo("a2"));
            shard.startMissing();

            assertConfirmsAgain();
        } finally {
            cluster.server("a3").sigcont();
            cluster.agent("a3").thaw();
        }
    }

    /** Files are proof only once the Raft log says how their server saves its data. */
    private void awaitRecorded(Predicate<JsonNode> expected) {
        Await.asserted(SOON, () -> {
            JsonNode recorded = shard.entry().path("syncsEveryWrite");
            assertThat(recorded).hasSize(3);
            assertThat(expected).accepts(recorded);
        });
    }

    private void makePrimary(String primary, String... replicas) {
        shard.heal();
        if (!shard.primary().equals(primary)) {
            Promote.bySwitchover(cluster.rest(), GROUP, primary);
        }
        shard.awaitInSync(List.of(replicas));
    }

    private void assertConfirmsAgain() {
        writer.awaitWrite();
        writer.stop();
        assertThat(writer.takeLost(cluster.server(shard.primary()).address())).isZero();
    }
}

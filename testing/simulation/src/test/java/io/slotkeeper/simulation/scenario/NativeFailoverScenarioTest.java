package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The operator promotes a replica with {@code CLUSTER FAILOVER}, and the leader learns of it before the old primary
 * does.
 */
class NativeFailoverScenarioTest {
    private static final long KEYS = 100;
    /** How long a primary pauses writes for a replica that takes over. */
    private static final long PAUSE_NANOS = 10_000_000_000L;

    @ParameterizedTest
    @ValueSource(longs = {1, 30, 200, 1500})
    void theMapFollowsAndNothingIsRepaired(long gossipDelayMillis) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent winner = cluster.replicasOf("s1").get(0);

        promoteWithDelayedGossip(cluster, winner, gossipDelayMillis, () -> {});

        assertHealthyWithAllKeys(cluster);
        assertThat(cluster.primaryOf("s1")).isEqualTo(winner);
        assertThat(cluster.sent(AgentCommand.Yield.class)).isEmpty();
        assertThat(cluster.sent(SlotCommand.DisownSlots.class)).isEmpty();
    }

    /**
     * The leader then reverts the promotion. The old primary may still step down, and resume replication from its
     * offset, which applies whatever the winner has done since.
     */
    @ParameterizedTest
    @CsvSource({"1, 2100", "1, 4000", "3, 2050", "3, 2300", "3, 4000", "3, 9000"})
    void noKeyIsLostIfGossipTakesLonger(int shards, long gossipDelayMillis) {
        StagedCluster cluster = StagedCluster.formed(shards, 1);

        promoteWithDelayedGossip(cluster, cluster.replicasOf("s1").get(0), gossipDelayMillis, () -> {});

        assertHealthyWithAllKeys(cluster);
    }

    @ParameterizedTest
    @ValueSource(longs = {30, 200, 1500})
    void noKeyIsLostIfTheLeaderChangesMeanwhile(long gossipDelayMillis) {
        StagedCluster cluster = StagedCluster.formed(3, 1);

        promoteWithDelayedGossip(cluster, cluster.replicasOf("s1").get(0), gossipDelayMillis, cluster::changeLeader);

        assertHealthyWithAllKeys(cluster);
    }

    /** In that case the old primary does not become the winner's replica. */
    @Test
    void theMapFollowsAWinnerThatKnowsOfOtherSlots() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent winner = cluster.replicasOf("s1").get(0);
        FakeAgent former = cluster.primaryOf("s1");

        promoteWithDelayedGossip(
                cluster,
                winner,
                1,
                () -> former.node().own(former.node().slots().minus(SlotSet.parse("7"))));

        assertHealthyWithAllKeys(cluster);
        assertThat(cluster.primaryOf("s1")).isEqualTo(winner);
    }

    /** Valkey does this with {@code shutdown-on-sigterm failover}. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void theMapFollowsAWinnerWhosePrimaryIsDown(int replicas, boolean newLeader) {
        StagedCluster cluster = StagedCluster.formed(3, replicas);
        FakeAgent winner = cluster.replicasOf("s1").get(0);
        FakeAgent former = cluster.primaryOf("s1");

        takeOverAsThePrimaryExits(cluster, winner, newLeader ? cluster::changeLeader : () -> {});

        assertThat(cluster.primaryOf("s1")).isEqualTo(winner);
        assertThat(cluster.acceptsWrites(winner)).isTrue();
        assertThat(winner.node().syncHeld)
                .as("full syncs from the winner are blocked")
                .isFalse();
        cluster.start(former, false);
        cluster.run(15_000);
        assertHealthyWithAllKeys(cluster);
    }

    @Test
    void theMapDoesNotFollowAWinnerThatLacksWrites() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent winner = cluster.replicasOf("s1").get(0);
        FakeAgent former = cluster.primaryOf("s1");
        cluster.run(5000);
        cluster.network().cutBothWays(former.name(), winner.name());
        assertThat(cluster.redis().write(former.node(), 1000)).isTrue();

        takeOverAsThePrimaryExits(
                cluster,
                winner,
                () -> IntStream.range(0, 1000).forEach(own -> cluster.redis().write(winner.node(), 10)));

        assertThat(cluster.primaryOf("s1")).isEqualTo(former);
        assertThat(cluster.acceptsWrites(winner)).isFalse();
    }

    /** Such a replica still has the sync guard of its start. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void theMapFollowsTheTakeoverOfAReplicaThatHasRestarted(int unreplicatedBytes) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.redis().useBootGuard();
        FakeAgent winner = cluster.replicasOf("s1").get(0);
        FakeAgent former = cluster.primaryOf("s1");
        cluster.crash(winner);
        cluster.start(winner, false);
        cluster.run(10_000);

        cluster.failOverNatively(winner);
        cluster.redis().write(former.node(), unreplicatedBytes);
        cluster.run(15_000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(winner);
        assertThat(cluster.isHealthy()).isTrue();
    }

    private static void takeOverAsThePrimaryExits(StagedCluster cluster, FakeAgent winner, Runnable meanwhile) {
        cluster.run(5000);
        // The node's redis.conf blocks full syncs.
        winner.node().syncHeld = true;
        cluster.redis().crash(cluster.primaryOf("s1").node());
        cluster.failOverNatively(winner);
        cluster.bus().report(winner);
        meanwhile.run();
        cluster.run(5000);
    }

    private static void promoteWithDelayedGossip(
            StagedCluster cluster, FakeAgent winner, long millis, Runnable meanwhile) {
        cluster.run(5000);
        FakeAgent former = cluster.primaryOf("s1");
        cluster.agents().stream()
                .filter(other -> !other.equals(former))
                .forEach(other -> cluster.network().cutBothWays(former.name(), other.name()));
        // Either command would end the race.
        winner.scheduleReaction(CommandType.FOLLOW, Reaction.LOST);
        IntStream.range(0, 10).forEach(attempt -> former.scheduleReaction(CommandType.BUMP_EPOCH, Reaction.LOST));
        former.node().pausedUntilNanos = cluster.time().nanos() + PAUSE_NANOS;
        cluster.failOverNatively(winner);
        cluster.bus().report(winner);
        meanwhile.run();
        cluster.run(millis);
        // The old primary learns of the promotion from the other nodes first.
        cluster.healNetwork();
        cluster.network().cutBothWays(former.name(), winner.name());
        cluster.redis().gossipSoon();
        cluster.run(20);
        cluster.healNetwork();
        cluster.redis().gossipSoon();
        cluster.run(15_000);
    }

    private static void assertHealthyWithAllKeys(StagedCluster cluster) {
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(KEYS);
        assertThat(cluster.replicasOf("s1")).allMatch(replica -> replica.node().keys() == KEYS);
        assertThat(cluster.acceptsWrites(cluster.primaryOf("s1"))).isTrue();
        assertThat(cluster.isHealthy()).isTrue();
    }
}

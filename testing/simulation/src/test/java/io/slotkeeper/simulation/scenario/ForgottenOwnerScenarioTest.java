package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Slots 0-9 have migrated from s1 to s2, and the RDB files of s1 predate the migration. Then {@code CLUSTER FORGET}
 * bans a primary on all nodes for a minute.
 */
@Tag("full")
class ForgottenOwnerScenarioTest {
    private final List<String> nodesThatLostSlots = new ArrayList<>();
    private StagedCluster cluster;

    @ParameterizedTest(name = "{0} with {1} replicas")
    @CsvSource({"REDIS_7_2, 0", "REDIS_7_2, 1", "VALKEY, 0", "VALKEY, 1"})
    void aSourceRestartedFromItsRdbTakesNoSlots(Release release, int replicas) {
        migrate(release, replicas);
        FakeAgent source = cluster.primaryOf("s1");
        cluster.redis().commands().bumpEpoch(source.node());
        forget("s2");

        restart(source);

        assertOwnerKeptItsSlots();
    }

    @Test
    void aSuccessorOfTheSourceTakesNoSlotsDespiteItsNewerClaim() {
        migrate(Release.VALKEY, 2);
        forget("s2");
        FakeAgent source = cluster.primaryOf("s1");
        cluster.crash(source);
        cluster.run(5000);
        assertThat(cluster.primaryOf("s1")).isNotEqualTo(source);

        restart(cluster.primaryOf("s1"));

        cluster.start(source, false);
        assertOwnerKeptItsSlots();
    }

    /** The successor inherits all slots that its former primary has claimed, with the config epoch of the takeover. */
    @ParameterizedTest(name = "back after {0} ms, CLUSTER MEET fails: {1}")
    @CsvSource({"50, true", "150, true", "400, true", "50, false", "150, false", "400, false"})
    void aSuccessorTakesNoSlotsIfTheSourceReturnsBeforeTheOwnerRaisesItsEpoch(int millis, boolean meetFails) {
        migrate(Release.REDIS_8, 1);
        forget("s2");
        FakeAgent source = cluster.primaryOf("s1");
        FakeAgent owner = cluster.primaryOf("s2");
        if (meetFails) {
            failAllMeetCommands();
        }
        assertThat(cluster.runUntil(
                        () -> !source.node().known.contains(owner.node().id()), 5000))
                .isTrue();
        IntStream.range(0, 3).forEach(i -> owner.scheduleReaction(CommandType.BUMP_EPOCH, Reaction.LOST));
        source.scheduleReaction(CommandType.DISOWN_SLOTS, Reaction.LOST);
        cluster.crash(source);
        cluster.run(millis);

        cluster.start(source, false);

        assertThat(source.node().slots().contains(0)).isTrue();
        assertOwnerKeptItsSlots();
    }

    @Test
    void noNodeMeetsAFormerPrimaryThatStillClaimsMigratedSlots() {
        migrate(Release.REDIS_8, 1);
        cluster.replicasOf("s2").forEach(cluster::crash);
        forget("s2");
        failAllMeetCommands();
        FakeAgent source = cluster.primaryOf("s1");
        IntStream.range(0, 20).forEach(i -> source.scheduleReaction(CommandType.DISOWN_SLOTS, Reaction.LOST));
        cluster.crash(source);
        cluster.run(500);
        int before = cluster.sent(AgentCommand.Meet.class).size();

        cluster.start(source, false);

        cluster.run(1500);
        assertThat(source.node().slots().contains(0)).isTrue();
        assertThat(cluster.sent(AgentCommand.Meet.class).stream()
                        .skip(before)
                        .flatMap(send -> ((AgentCommand.Meet) send.command().command()).peers().stream()))
                .isNotEmpty()
                .noneMatch(peer -> peer.id().equals(source.node().id()));
    }

    @Test
    void aSourceTakesNoSlotsWhileTwoOwnersAreForgotten() {
        migrate(Release.VALKEY, 1);
        forget("s2");
        forget("s3");
        FakeAgent source = cluster.primaryOf("s1");
        cluster.redis().commands().bumpEpoch(source.node());
        cluster.run(3000);

        restart(source);

        assertOwnerKeptItsSlots();
    }

    @Test
    void aSourceTakesNoSlotsWhileItIsForgottenItself() {
        migrate(Release.VALKEY, 1);
        forget("s2");
        forget("s1");
        FakeAgent source = cluster.primaryOf("s1");
        cluster.redis().commands().bumpEpoch(cluster.primaryOf("s3").node());
        cluster.run(5000);

        restart(source);

        assertOwnerKeptItsSlots();
    }

    /** Otherwise the node would accept writes for these slots until gossip from the owner reaches it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aStaleClaimIsDroppedWithoutGossipFromTheOwner(int replicas) {
        migrate(Release.REDIS_8, replicas);
        forget("s2");
        FakeAgent source = cluster.primaryOf("s1");
        failAllMeetCommands();
        cluster.crash(source);
        cluster.run(1000);

        cluster.start(source, false);

        assertThat(source.node().slots().contains(0)).isTrue();
        cluster.run(1000);
        assertThat(cluster.redis().nodes().stream().filter(node -> node.slots().contains(0)))
                .containsExactly(cluster.primaryOf("s2").node());
    }

    @Test
    void ownersThatHaveForgottenEachOtherDoNotKeepRaisingTheirEpochs() {
        migrate(Release.VALKEY, 1);
        forget("s2");
        forget("s3");
        cluster.run(3000);
        long before = highestEpoch();

        cluster.run(6000);

        assertThat(highestEpoch()).isEqualTo(before);
        assertThat(cluster.effects(Effect.ReportEvent.class)
                        .filter(event -> event.text().contains("BUMP_EPOCH")))
                .isEmpty();
    }

    /** The target of the migration would take the highest config epoch. The leader was not notified of the ban. */
    @ParameterizedTest
    @ValueSource(strings = {"s1", "s2", "s3"})
    void aMigrationWaitsUntilEveryOwnerIsKnownAgain(String forgotten) {
        migrate(Release.REDIS_7_2, 1);
        forget(forgotten);

        Operation move = accepted(cluster, request(OperationKind.MOVE, "s1"));

        cluster.run(5000);
        assertThat(cluster.shard("s2").slots().contains(0)).isTrue();
        cluster.redis().commands().expireBans();
        assertThat(awaitEnd(cluster, move)).isEqualTo(OperationState.DONE);
    }

    private void migrate(Release release, int replicas) {
        cluster = StagedCluster.formed(4, replicas);
        cluster.redis().release(release);
        cluster.shard("s1").nodes().map(node -> cluster.redis().node(node.id())).forEach(node -> {
            node.disk.appendOnly(false);
            node.disk.save(node);
        });
        assertThat(awaitEnd(cluster, accepted(cluster, request(OperationKind.MOVE, "s2"))))
                .isEqualTo(OperationState.DONE);
        cluster.run(5000);
        cluster.redis().gossipEvery(100_000);
        cluster.redis().listen(new FakeRedisCluster.Listener() {
            @Override
            public void onSlotsLost(FakeNode node, FakeNode winner) {
                nodesThatLostSlots.add(cluster.nameOf(node));
            }
        });
    }

    private void forget(String shard) {
        cluster.redis()
                .commands()
                .forget(
                        cluster.primaryOf("s4").node(),
                        cluster.primaryOf(shard).node().id());
        cluster.run(3000);
    }

    private void failAllMeetCommands() {
        cluster.agents()
                .forEach(agent ->
                        IntStream.range(0, 100).forEach(i -> agent.scheduleReaction(CommandType.MEET, Reaction.FAIL)));
        cluster.run(1000);
    }

    /** Restarts the source at a moment when it does not know the owner. */
    private void restart(FakeAgent source) {
        FakeNode owner = cluster.primaryOf("s2").node();
        assertThat(cluster.runUntil(() -> !source.node().known.contains(owner.id()), 5000))
                .isTrue();
        cluster.restartUnnoticed(source, false);
        assertThat(source.node().slots().contains(0))
                .as("the source claims a migrated slot")
                .isTrue();
    }

    private void assertOwnerKeptItsSlots() {
        FakeNode owner = cluster.primaryOf("s2").node();
        cluster.run(3000);
        cluster.redis().commands().expireBans();
        cluster.run(6000);
        assertThat(nodesThatLostSlots).doesNotContain(cluster.nameOf(owner));
        assertThat(owner.slots().contains(0)).isTrue();
        assertThat(cluster.isHealthy()).isTrue();
    }

    private long highestEpoch() {
        return cluster.redis().nodes().stream()
                .mapToLong(node -> node.configEpoch)
                .max()
                .orElseThrow();
    }
}

package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A migration must not hand slots over in a way that lets gossip delete their keys. */
class SlotHandoverScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private final FakeAgent source = cluster.primaryOf("s1");

    /** The silent node may be a former primary, and the new leader does not know its config epoch. */
    @Test
    void aNewLeaderMovesNoSlotsWhileAPossibleFormerPrimaryHasNotReported() {
        cluster.crash(source);
        await(() -> cluster.isActive("s1", 2), 1000);
        source.stop();
        cluster.restartCoordinators();
        cluster.run(12_000);

        Operation move = OperationHelpers.accepted(cluster, OperationHelpers.request(OperationKind.MOVE, "s2"));

        assertThat(cluster.runUntil(this::hasCutOver, 5000)).isFalse();
        source.restart();
        cluster.start(source, false);
        assertThat(OperationHelpers.awaitEnd(cluster, move)).isEqualTo(OperationState.DONE);
    }

    /** Nodes that know the source's claim would reject the successor's, and the successor would then delete the keys. */
    @Test
    void theSuccessorInANewShardIsPromotedWithoutSlotsThatTheSourceStillClaims() {
        FakeAgent first = OperationHelpers.addSpare(cluster);
        FakeAgent second = OperationHelpers.addSpare(cluster);
        cluster.run(3000); // An agent refuses promotions right after it has started.
        OperationHelpers.accepted(
                cluster, OperationHelpers.request(OperationKind.ADD_SHARD, "s3", first.name(), second.name()));
        await(this::hasCutOver, 20_000);
        List<FakeAgent> sources = List.of(source, cluster.primaryOf("s2"));
        for (FakeAgent agent : sources) {
            agent.scheduleReaction(CommandType.SWITCH_SLOTS, Reaction.LOST);
            cluster.isolate(agent);
        }
        cluster.run(700);
        FakeAgent successor = cluster.replicasOf("s3").get(0);

        cluster.crash(cluster.primaryOf("s3"));

        await(() -> cluster.isActive("s3", 2), 500);
        assertThat(cluster.primaryOf("s3")).isSameAs(successor);
        assertThat(successor.node().slots().isEmpty()).isTrue();
        cluster.healNetwork();
        await(() -> !cluster.log().state().operations().hasLive(), 60_000);
        assertThat(successor.node().slots()).isEqualTo(cluster.shard("s3").slots());
    }

    /** A former primary of the target that learns of the new owner could no longer become its replica and keep its keys. */
    @Test
    void theNewOwnerIsNotAnnouncedUntilItsDataIsVerifiedAfterARestart() {
        FakeAgent target = cluster.primaryOf("s2");
        List.of("s1", "s2")
                .forEach(shard ->
                        cluster.replicasOf(shard).get(0).scheduleReaction(CommandType.SET_SLOTS, Reaction.FAIL));
        Operation move = OperationHelpers.accepted(cluster, OperationHelpers.request(OperationKind.MOVE, "s2"));
        await(() -> announcements(target) > 0, 20_000);
        long sent = announcements(target);

        cluster.delayNext(CommandType.ALLOW_SYNC, 1500);
        target.node().disk.appendOnly(false);
        target.node().disk.save(target.node());
        cluster.restartUnnoticed(target, false);
        await(() -> !target.node().syncHeld, 10_000);

        assertThat(announcements(target)).isEqualTo(sent);
        assertThat(OperationHelpers.awaitEnd(cluster, move)).isEqualTo(OperationState.DONE);
    }

    /** Counts the commands that name the new owner to nodes other than the source and the target. */
    private long announcements(FakeAgent target) {
        return cluster.sent(SlotCommand.SetSlots.class).stream()
                .filter(send ->
                        !send.agent().equals(source.name()) && !send.agent().equals(target.name()))
                .count();
    }

    private boolean hasCutOver() {
        return cluster.log().state().operations().batches().anyMatch(w -> w.state() == SlotBatch.State.SWITCHED);
    }

    private void await(BooleanSupplier condition, long millis) {
        assertThat(cluster.runUntil(condition, millis)).as(cluster::trace).isTrue();
    }
}

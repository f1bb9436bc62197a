package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCoordinator;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the leader does after a promotion has failed or its outcome is unknown. */
class PromotionRetryScenarioTest {
    /** Shorter than the 3 s for which a replica is excluded after a failed promotion. */
    private static final long BEFORE_EXCLUSION_EXPIRES_MILLIS = 2000;

    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @BeforeEach
    void beginLossCheck() {
        cluster.dataInvariants().begin();
    }

    /** If the election were aborted first, the empty primary could accept writes that the next election loses. */
    @Test
    void aPrimaryThatReturnsEmptyIsFencedBeforeAFailedPromotionEnds() {
        replica.scheduleReaction(CommandType.PROMOTE, Reaction.FAIL);
        cluster.delayNext(CommandType.PROMOTE, 200);
        cluster.crash(primary);
        await(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 1000);

        cluster.start(primary, true);

        await(() -> historyCodes().contains("PROMOTION_FAILED"), 1000);
        assertThat(primary.node().isFenced()).isTrue();
        await(() -> !primary.node().isFenced() || replica.node().role() == NodeRole.PRIMARY, 5000);
        assertThat(primary.node().isFenced()).isTrue();
        assertReplicaServesAllKeys();
    }

    @Test
    void theOnlyReplicaWithTheDataIsElectedAgainRightAfterAFailedPromotion() {
        replica.scheduleReaction(CommandType.PROMOTE, Reaction.FAIL);
        cluster.restartUnnoticed(primary, true);
        await(() -> historyCodes().contains("PROMOTION_FAILED"), 5000);

        await(() -> replica.node().role() == NodeRole.PRIMARY, BEFORE_EXCLUSION_EXPIRES_MILLIS);
        assertReplicaServesAllKeys();
    }

    /** Repeated failures make the leader back off, so the shard is active between the elections. */
    @Test
    void anEmptyPrimaryIsNotUnfencedBetweenFailedElections() {
        for (int i = 0; i < 6; i++) {
            replica.scheduleReaction(CommandType.PROMOTE, Reaction.FAIL);
        }
        cluster.restartUnnoticed(primary, true);

        await(() -> replica.node().role() == NodeRole.PRIMARY, 30_000);
        assertThat(cluster.sent(AgentCommand.Unfence.class))
                .extracting(Effect.Send::agent)
                .doesNotContain(primary.name());
        assertReplicaServesAllKeys();
    }

    @Test
    void failedElectionsOfADemotedPrimaryBackOff() {
        for (int i = 0; i < 1000; i++) {
            primary.scheduleReaction(CommandType.PROMOTE, Reaction.FAIL);
        }
        cluster.resetReplica(replica);
        replica.node().syncHeld = true;
        primary.node().follow(replica.node().id());
        primary.node().primarySlots = SlotSet.all();

        cluster.run(60_000);

        assertThat(historyCodes()).filteredOn("PROMOTION_FAILED"::equals).hasSizeBetween(2, 10);
    }

    /** The slow commit lets the leader lose the replica's agent before it sends the first command. */
    @Test
    void aCandidateThatWasUnreachableIsElectedAgainAsSoonAsItReturns() {
        cluster.log().commitMicros(1_500_000);
        cluster.crash(primary);
        await(this::isElectionProposed, 1000);
        cluster.log().commitMicros(1000);
        cluster.isolateFromCoordinators(replica);
        await(() -> historyCodes().contains("CANDIDATE_GONE"), 10_000);

        cluster.healNetwork();

        await(() -> replica.node().role() == NodeRole.PRIMARY, BEFORE_EXCLUSION_EXPIRES_MILLIS);
        assertReplicaServesAllKeys();
    }

    /** The new leader may give up on a silent candidate only if it knows when the last command has expired. */
    @Test
    void aDeposedLeaderStopsRetryingAPromotion() {
        for (int i = 0; i < 20; i++) {
            replica.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        }
        FakeCoordinator deposed = cluster.leader();
        cluster.crash(primary);
        await(() -> promotionsSentBy(deposed) > 0, 1000);

        cluster.changeLeaderUnnoticed();
        cluster.run(2500);
        long sent = promotionsSentBy(deposed);
        cluster.run(5000);

        assertThat(promotionsSentBy(deposed)).isEqualTo(sent);
        assertThat(promotionsSentBy(cluster.leader())).isGreaterThan(1);
    }

    private void assertReplicaServesAllKeys() {
        await(() -> cluster.allActive() && cluster.primaryOf("s1") == replica && cluster.acceptsWrites(replica), 5000);
        assertThat(replica.node().keys()).isEqualTo(100);
        cluster.dataInvariants().checkEnd();
    }

    private boolean isElectionProposed() {
        return cluster.effects(Effect.Propose.class).anyMatch(effect -> effect.record() instanceof PrimaryElected);
    }

    private static long promotionsSentBy(FakeCoordinator coordinator) {
        return coordinator.effects().stream()
                .filter(effect ->
                        effect instanceof Effect.Send send && send.command().command() instanceof AgentCommand.Promote)
                .count();
    }

    private List<String> historyCodes() {
        return cluster.log().state().history().stream().map(HistoryEntry::code).toList();
    }

    private void await(BooleanSupplier condition, long millis) {
        assertThat(cluster.runUntil(condition, millis)).as(cluster::trace).isTrue();
    }
}

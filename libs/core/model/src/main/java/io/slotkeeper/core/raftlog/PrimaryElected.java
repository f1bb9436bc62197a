package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireActive;
import static io.slotkeeper.core.raftlog.Preconditions.requireShard;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Opens an election. The leader commits this decision to promote a replica before it acts on it.
 *
 * @param election the candidate, the old primary, the reason and the new shard epoch
 * @param expectedEpoch the shard epoch that the decision was based on
 * @param text the decision, in one sentence
 */
public record PrimaryElected(Election election, long expectedEpoch, String text) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Shard shard = requireShard(state, election.shard());
        requireActive(shard);
        require(
                !state.operations().shardsInAtomicMigration().contains(shard.id()),
                RejectReason.WRONG_STATE,
                "the nodes have not yet reported which slots shard " + shard.id()
                        + " owns after an atomic slot migration");
        require(
                shard.epoch() == expectedEpoch && election.epoch() == state.nextElectionEpoch(shard),
                RejectReason.STALE_EPOCH,
                "shard " + shard.id() + " is at epoch " + shard.epoch());
        require(
                shard.node(election.candidate()).isPresent()
                        && shard.primary().id().equals(election.oldPrimary()),
                RejectReason.NOT_A_REPLICA,
                election.candidate() + " cannot take over " + shard.id());
        ShardState next =
                election.kind() == ElectionKind.FAILOVER ? ShardState.FAILING_OVER : ShardState.SWITCHING_OVER;

        Map<String, Long> stats =
                Map.of("epoch", election.epoch(), "estimatedLossBytes", election.estimatedLossBytes());
        return ApplyOutcome.published(state.withElection(election), election.cause(), List.of(shard.withState(next)))
                .withHistory(election.startedAtMillis(), shard.id(), type(), election.cause(), text, stats);
    }
}

package io.slotkeeper.core.raftlog;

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
    public String subject() {
        return ProposalSubject.shard(election.shard());
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard shard = state.map().shard(election.shard()).orElse(null);
        if (shard == null) {
            return ApplyOutcome.rejected(state, RejectReason.UNKNOWN_SHARD, "there is no shard " + election.shard());
        }
        if (shard.state() != ShardState.ACTIVE) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "shard " + shard.id() + " is " + shard.state().label());
        }
        if (state.operations().shardsInAtomicMigration().contains(shard.id())) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "the nodes have not yet reported which slots shard " + shard.id()
                            + " owns after an atomic slot migration");
        }
        if (shard.epoch() != expectedEpoch || election.epoch() != state.nextElectionEpoch(shard)) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_EPOCH, "shard " + shard.id() + " is at epoch " + shard.epoch());
        }
        if (shard.node(election.candidate()).isEmpty() || !shard.primary().id().equals(election.oldPrimary())) {
            return ApplyOutcome.rejected(
                    state, RejectReason.NOT_A_REPLICA, election.candidate() + " cannot take over " + shard.id());
        }
        ShardState next =
                election.kind() == ElectionKind.FAILOVER ? ShardState.FAILING_OVER : ShardState.SWITCHING_OVER;
        var delta = state.deltaOf(election.cause(), List.of(shard.withState(next)));
        Map<String, Long> stats =
                Map.of("epoch", election.epoch(), "estimatedLossBytes", election.estimatedLossBytes());
        return ApplyOutcome.changed(
                state.withMap(delta)
                        .withElection(election)
                        .withHistory(election.startedAtMillis(), shard.id(), type(), election.cause(), text, stats),
                delta);
    }
}

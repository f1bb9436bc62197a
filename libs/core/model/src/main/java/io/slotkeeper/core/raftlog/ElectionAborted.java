package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Aborts an election before its candidate is activated. The shard keeps its old primary, and the epoch of the election
 * is not reused.
 *
 * @param shard the shard id
 * @param epoch the shard epoch of the election
 * @param code the stable reason code
 * @param text a one-sentence explanation
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ElectionAborted(String shard, long epoch, String code, String text, long atMillis)
        implements SlotMapRecord {
    /** The reason code when the candidate failed right after its promotion, so that the old primary continues. */
    public static final String CANDIDATE_CUT_OFF = "CANDIDATE_CUT_OFF";

    @Override
    public String subject() {
        return ProposalSubject.shard(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Election election = state.elections().get(shard);
        if (election == null || election.epoch() != epoch) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.NO_OPEN_ELECTION,
                    "shard " + shard + " has no open election for epoch " + epoch);
        }
        Shard before = state.map().shard(shard).orElseThrow();
        var delta = state.deltaOf(code, List.of(before.withState(ShardState.ACTIVE)));
        return ApplyOutcome.changed(
                state.withMap(delta)
                        .withoutElection(shard)
                        .withHistory(atMillis, shard, type(), code, text, Map.of("epoch", epoch)),
                delta);
    }
}

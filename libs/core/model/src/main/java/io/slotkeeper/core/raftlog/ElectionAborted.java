package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireElection;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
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
    public ApplyOutcome change(ClusterState state) {
        requireElection(state, shard, epoch);
        Shard active = state.map().shard(shard).orElseThrow().withState(ShardState.ACTIVE);
        return ApplyOutcome.published(state.withoutElection(shard), code, List.of(active))
                .withHistory(atMillis, shard, type(), code, text, Map.of("epoch", epoch));
    }
}

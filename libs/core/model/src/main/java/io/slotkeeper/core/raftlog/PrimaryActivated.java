package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireElection;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Completes an election. The candidate is verified to have the primary role and the shard's slots.
 *
 * @param shard the shard id
 * @param epoch the shard epoch of the election
 * @param stats the duration of each phase in microseconds and the data loss in bytes, by name
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record PrimaryActivated(String shard, long epoch, Map<String, Long> stats, long atMillis)
        implements SlotMapRecord {
    public PrimaryActivated {
        stats = new TreeMap<>(stats);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        Election election = requireElection(state, shard, epoch);
        Shard before = state.map().shard(shard).orElseThrow();
        Shard after = before.withPrimary(election.candidate(), epoch);

        // The other replicas do not follow the new primary yet, so its writes must not depend on them.
        WriteRules rules = state.writeRules().withNoReplicasRequired(shard);
        ClusterState next =
                restartInSyncSet(state.withWriteRules(rules), election).withoutElection(shard);
        return ApplyOutcome.published(next, election.cause(), List.of(after))
                .withHistory(atMillis, shard, type(), election.cause(), historyText(before.primary(), after), stats);
    }

    /**
     * Empties the in-sync set until the new primary's first checkpoint. After a failover, clients do not wait for the old primary.
     * Nothing is known about a primary that was promoted outside Slotkeeper, so its set begins anew.
     */
    private ClusterState restartInSyncSet(ClusterState state, Election election) {
        Optional<Checkpoint> before = state.checkpoint(shard);
        if (before.isEmpty()) {
            return state;
        }
        if (election.isExternal()) {
            return state.withoutInSyncSet(shard);
        }
        int published = state.map().inSyncSets().get(shard).acks();
        int acks = election.kind() == ElectionKind.SWITCHOVER ? published : Math.max(1, published - 1);
        return state.withInSyncSet(
                shard, Checkpoint.pending(Math.min(acks, before.get().minAcks())), acks);
    }

    private static String historyText(Node oldPrimary, Shard after) {
        return after.primary().label() + " replaced " + oldPrimary.label() + " as primary of " + ShardNames.of(after)
                + ", epoch " + after.epoch() + ".";
    }
}

package io.slotkeeper.core.raftlog;

/**
 * A no-op record. The leader commits it to check that it can still commit, and to keep the commit path warm: the first
 * commits of a newly started or idle JVM are many times slower than later ones.
 *
 * @param term the Raft term of the leader
 */
public record LeaderNoOp(long term) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        return ApplyOutcome.unpublished(state);
    }
}

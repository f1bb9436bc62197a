package io.slotkeeper.core.record;

/**
 * Changes nothing. A leader commits it to learn that it can still commit, and to keep that path warm: the first commits
 * of a young or idle process are many times slower than the rest.
 *
 * @param term Raft term of the leader
 */
public record LeaderPresent(long term) implements SlotMapRecord {

    @Override
    public String subject() {
        return type().name();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        return ApplyOutcome.unpublished(state);
    }
}

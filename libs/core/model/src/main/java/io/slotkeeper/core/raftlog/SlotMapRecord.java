package io.slotkeeper.core.raftlog;

import java.util.Optional;

/**
 * An entry of the Raft log. Each record type defines how it changes the state. Applying a record is deterministic, and
 * a record whose preconditions no longer hold is rejected without any effect.
 *
 * <p>{@link RecordCodec} encodes the records. A released record type is never changed; add a new type instead.
 */
public sealed interface SlotMapRecord
        permits LayoutRecord,
                NodeRecord,
                SettingsReplaced,
                GroupChanged,
                CheckpointTaken,
                InSyncSetEnded,
                PrimaryElected,
                PrimaryActivated,
                ElectionAborted,
                DecisionRecorded,
                PublishTimed,
                OperationRecord,
                BatchRecord,
                MaintenanceRecord,
                LeaderNoOp,
                ManagementModeChanged,
                GenerationStarted,
                FeatureLevelRaised,
                ReplicationRecord,
                ForeignChangeHandled,
                DeclarationChanged,
                SiteRecord {
    default RecordType type() {
        return RecordType.of(this);
    }

    /**
     * Returns a key for the part of the state that this record changes. While a proposal is in flight, the leader
     * proposes no other record with the same subject, because that record would be based on stale state. The subject is
     * not stored.
     */
    default String subject() {
        return ProposalSubject.of(this);
    }

    /** Applies this record to the previous state. This is a pure function. */
    default ApplyOutcome applyTo(ClusterState state) {
        try {
            return change(state);
        } catch (Preconditions.Rejected rejected) {
            return new ApplyOutcome(
                    state,
                    Optional.empty(),
                    Optional.of(new ApplyOutcome.Rejection(rejected.reason, rejected.getMessage())));
        }
    }

    /** Implements {@link #applyTo}, and throws if one of the {@link Preconditions} fails. Only records call this method. */
    ApplyOutcome change(ClusterState state);
}

package io.slotkeeper.core.record;

/**
 * One entry of the Raft log. Each kind knows how it changes the state; applying is deterministic, and a record whose
 * expectations no longer hold is rejected without any effect.
 *
 * <p>Encoded by {@link RecordCodec}. A kind is never changed once released: a new kind is added beside it.
 */
public sealed interface SlotMapRecord
        permits ClusterInitialized,
                NodeRegistered,
                SizeChanged,
                ShardsPlanned,
                ShardFormed,
                PrimaryElected,
                PrimaryActivated,
                ElectionAborted,
                DecisionNoted,
                PublishTimed,
                OperationStarted,
                OperationChanged,
                OperationReplanned,
                OperationTuned,
                WindowsOpened,
                WindowCopying,
                WindowEntrusted,
                WindowHandedOver,
                WindowSwitched,
                CopyEndChanged,
                WindowTurned,
                WindowsClosed,
                SlotsSkipped,
                ShardRemoved,
                ReplicasRequired,
                LeaseChanged,
                MaintenancePaused,
                PauseCounted,
                MaintenanceEnded,
                NodeDrained,
                DrainEnded,
                ShardReassigned,
                SlotsTaken,
                ShardRecovered,
                LeaderPresent,
                CustodyChanged,
                EraBegun,
                ReplicasAdmitted,
                NodeDropped,
                ForeignChangeAnswered,
                OutsideAddressChanged,
                DeclarationChanged {
    default RecordType type() {
        return RecordType.of(this);
    }

    /**
     * What it is about: while one is on its way, a leader proposes no other with the same subject, because that would be based on
     * old state. Not stored.
     */
    String subject();

    /** Applies this record to the state before it. Pure. */
    ApplyOutcome applyTo(ClusterState state);
}

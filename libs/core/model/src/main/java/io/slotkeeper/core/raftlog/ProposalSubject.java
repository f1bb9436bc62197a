package io.slotkeeper.core.raftlog;

/** Defines which records exclude each other while one of them is being committed; see {@link SlotMapRecord#subject}. */
public final class ProposalSubject {
    private ProposalSubject() {}

    static String of(SlotMapRecord record) {
        return switch (record) {
            case PrimaryElected elected -> shard(elected.election().shard());
            case PrimaryActivated activated -> shard(activated.shard());
            case ElectionAborted aborted -> shard(aborted.shard());
            case LayoutRecord.ShardFormed formed -> shard(formed.shard());
            case LayoutRecord.ShardReassigned reassigned -> shard(reassigned.shard());
            case LayoutRecord.ShardRecovered recovered -> shard(recovered.shard());
            case LayoutRecord.ShardRemoved removed -> shard(removed.shard());
            case GroupChanged changed -> shard(changed.group());
            case ReplicationRecord.LeaseChanged changed -> lease(changed.shard());
            case ReplicationRecord.PeersDropped dropped -> lease(dropped.shard());
            case ReplicationRecord.ReplicasAdmitted admitted -> lease(admitted.shard());
            case CheckpointTaken taken -> inSyncSet(taken.shard());
            case InSyncSetEnded ended -> inSyncSet(ended.shard());
            case BatchRecord.BatchesOpened opened -> batch(opened.operation(), opened.firstBatch());
            case BatchRecord.BatchesClosed closed ->
                batch(closed.operation(), closed.batches().getFirst());
            case BatchRecord.BatchCopyStarted started -> batch(started.operation(), started.batch());
            case BatchRecord.AtomicMigrationStarted started -> batch(started.operation(), started.batch());
            case BatchRecord.BatchDirectionChanged changed -> batch(changed.operation(), changed.batch());
            case BatchRecord.BatchHandedOver handover -> batch(handover.operation(), handover.batch());
            case BatchRecord.BatchCutOver cutover -> of(cutover.handover());
            case BatchRecord.CopyEndChanged changed -> batch(changed.operation(), changed.batch());
            case OperationRecord.OperationChanged changed -> "operation " + changed.id();
            case OperationRecord.OperationReplanned replanned -> "operation " + replanned.id();
            case NodeRecord.NodeRegistered registered ->
                "node " + registered.node().id();
            case NodeRecord.NodeDropped dropped -> "node " + dropped.node();
            case MaintenanceRecord.NodeDrained drained -> "drain " + drained.node();
            case MaintenanceRecord.DrainEnded ended -> "drain " + ended.node();
            case MaintenanceRecord.MaintenancePaused paused -> "pause " + paused.shard();
            case MaintenanceRecord.MaintenanceEnded ended -> "pause " + ended.shard();
            // The remaining records exclude only others of their own type.
            case MaintenanceRecord.BackupReported backup ->
                "backup " + backup.group() + " " + backup.goodMillis() + " " + backup.code();
            case ReplicationRecord.DataBoundsChanged changed -> "data bounds " + changed.shard();
            case ReplicationRecord.DataSetChanged changed -> "data set " + changed.shard();
            case DecisionRecorded event -> "note " + event.shard() + " " + event.code() + " " + event.text();
            case NodeRecord.DownNodesChanged changed -> "down " + changed.shard();
            case NodeRecord.ExternalAddressChanged changed -> "outside " + changed.agent();
            case NodeRecord.NodeRetired retired -> "retired " + retired.node();
            case OperationRecord.OperationThrottled throttled -> "throttle " + throttled.id();
            case MaintenanceRecord.PauseTimeUpdated updated -> "count " + updated.shard();
            case PublishTimed timed -> "timing " + timed.shard() + " " + timed.epoch();
            case ReplicationRecord.ReplicasRequired required -> "replicas " + required.shard();
            case NodeRecord.SentinelTargetChanged changed ->
                "sentinel " + changed.node().hex();
            case SettingsReplaced replaced -> "settings " + replaced.shard();
            case OperationRecord.SlotsSkipped skipped ->
                "skip " + skipped.operation() + " " + skipped.move().slots();
            case LayoutRecord.SlotsTaken taken -> "taken " + taken.shard();
            case ReplicationRecord.StandbyChanged changed -> "standby " + changed.node();
            case LayoutRecord.ClusterInitialized _,
                    LayoutRecord.SizeChanged _,
                    LayoutRecord.ShardsPlanned _,
                    LeaderNoOp _,
                    OperationRecord.OperationStarted _,
                    ManagementModeChanged _,
                    GenerationStarted _,
                    FeatureLevelRaised _,
                    ForeignChangeHandled _,
                    DeclarationChanged _,
                    SiteRecord.SiteDeclared _,
                    SiteRecord.SiteRetired _,
                    SiteRecord.SiteActivated _,
                    SiteRecord.StateCopied _ -> record.type().name();
        };
    }

    /** Returns the subject of records that change a slot batch. A record about several batches uses the first one. */
    public static String batch(long operation, int number) {
        return "window " + operation + " " + number;
    }

    /** Returns the subject of records that change a shard's primary or state. */
    public static String shard(String id) {
        return "shard " + id;
    }

    /** Returns the subject of records that change who takes part in a shard's lease. */
    public static String lease(String shard) {
        return "lease " + shard;
    }

    /** Returns the subject of a shard's in-sync set. */
    public static String inSyncSet(String shard) {
        return "in-sync " + shard;
    }
}

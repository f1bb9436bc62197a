package io.slotkeeper.core.raftlog;

/** Defines which records exclude each other while one of them is being committed; see {@link SlotMapRecord#subject}. */
public final class ProposalSubject {
    private ProposalSubject() {}

    static String of(SlotMapRecord record) {
        return switch (record) {
            case PrimaryElected elected -> shard(elected.election().shard());
            case PrimaryActivated activated -> shard(activated.shard());
            case ElectionAborted aborted -> shard(aborted.shard());
            case ShardFormed formed -> shard(formed.shard());
            case ShardReassigned reassigned -> shard(reassigned.shard());
            case ShardRecovered recovered -> shard(recovered.shard());
            case ShardRemoved removed -> shard(removed.shard());
            case GroupChanged changed -> shard(changed.group());
            case LeaseChanged changed -> lease(changed.shard());
            case PeersDropped dropped -> lease(dropped.shard());
            case ReplicasAdmitted admitted -> lease(admitted.shard());
            case CheckpointTaken taken -> inSyncSet(taken.shard());
            case InSyncSetEnded ended -> inSyncSet(ended.shard());
            case BatchesOpened opened -> batch(opened.operation(), opened.firstBatch());
            case BatchesClosed closed ->
                batch(closed.operation(), closed.batches().getFirst());
            case BatchCopyStarted started -> batch(started.operation(), started.batch());
            case AtomicMigrationStarted started -> batch(started.operation(), started.batch());
            case BatchDirectionChanged changed -> batch(changed.operation(), changed.batch());
            case BatchHandedOver handover -> batch(handover.operation(), handover.batch());
            case BatchCutOver cutover -> of(cutover.handover());
            case CopyEndChanged changed -> batch(changed.operation(), changed.batch());
            case OperationChanged changed -> "operation " + changed.id();
            case OperationReplanned replanned -> "operation " + replanned.id();
            case NodeRegistered registered -> "node " + registered.node().id();
            case NodeDropped dropped -> "node " + dropped.node();
            case NodeDrained drained -> "drain " + drained.node();
            case DrainEnded ended -> "drain " + ended.node();
            case MaintenancePaused paused -> "pause " + paused.shard();
            case MaintenanceEnded ended -> "pause " + ended.shard();
            // The remaining records exclude only others of their own type.
            case BackupReported backup -> "backup " + backup.group() + " " + backup.goodMillis() + " " + backup.code();
            case DataBoundsChanged changed -> "data bounds " + changed.shard();
            case DataSetChanged changed -> "data set " + changed.shard();
            case DecisionRecorded event -> "note " + event.shard() + " " + event.code() + " " + event.text();
            case DownNodesChanged changed -> "down " + changed.shard();
            case ExternalAddressChanged changed -> "outside " + changed.agent();
            case NodeRetired retired -> "retired " + retired.node();
            case OperationThrottled throttled -> "throttle " + throttled.id();
            case PauseTimeUpdated updated -> "count " + updated.shard();
            case PublishTimed timed -> "timing " + timed.shard() + " " + timed.epoch();
            case ReplicasRequired required -> "replicas " + required.shard();
            case SentinelTargetChanged changed -> "sentinel " + changed.node().hex();
            case SettingsReplaced replaced -> "settings " + replaced.shard();
            case SlotsSkipped skipped ->
                "skip " + skipped.operation() + " " + skipped.move().slots();
            case SlotsTaken taken -> "taken " + taken.shard();
            case StandbyChanged changed -> "standby " + changed.node();
            case ClusterInitialized _,
                    SizeChanged _,
                    ShardsPlanned _,
                    LeaderNoOp _,
                    OperationStarted _,
                    ManagementModeChanged _,
                    GenerationStarted _,
                    FeatureLevelRaised _,
                    ForeignChangeHandled _,
                    DeclarationChanged _,
                    SiteDeclared _,
                    SiteRetired _,
                    SiteActivated _,
                    StateCopied _ -> record.type().name();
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

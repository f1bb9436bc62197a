package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.protocol.FeatureLevel;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The record types and their tags in the encoding. A tag is never reused.
 *
 * <p>During an upgrade, coordinators of two releases share the log, and a coordinator that cannot read a record cannot
 * continue. Each type therefore has a {@link FeatureLevel}, and the leader proposes the type only after the cluster has
 * reached that level.
 */
public enum RecordType {
    CLUSTER_INITIALIZED(1, LayoutRecord.ClusterInitialized.class),
    NODE_REGISTERED(2, NodeRecord.NodeRegistered.class),
    SHARDS_PLANNED(3, LayoutRecord.ShardsPlanned.class),
    SHARD_FORMED(4, LayoutRecord.ShardFormed.class),
    PRIMARY_ELECTED(5, PrimaryElected.class),
    PRIMARY_ACTIVATED(6, PrimaryActivated.class),
    ELECTION_ABORTED(7, ElectionAborted.class),
    DECISION_NOTED(8, DecisionRecorded.class),
    PUBLISH_TIMED(9, PublishTimed.class),
    LEADER_PRESENT(10, LeaderNoOp.class),
    SIZE_CHANGED(11, LayoutRecord.SizeChanged.class),
    OPERATION_STARTED(30, OperationRecord.OperationStarted.class),
    OPERATION_CHANGED(31, OperationRecord.OperationChanged.class),
    OPERATION_TUNED(32, OperationRecord.OperationThrottled.class),
    WINDOWS_OPENED(33, BatchRecord.BatchesOpened.class),
    WINDOW_HANDED_OVER(34, BatchRecord.BatchHandedOver.class),
    WINDOW_TURNED(35, BatchRecord.BatchDirectionChanged.class),
    WINDOWS_CLOSED(36, BatchRecord.BatchesClosed.class),
    SLOTS_SKIPPED(37, OperationRecord.SlotsSkipped.class),
    SHARD_REMOVED(38, LayoutRecord.ShardRemoved.class),
    WINDOW_COPYING(39, BatchRecord.BatchCopyStarted.class),
    OPERATION_REPLANNED(40, OperationRecord.OperationReplanned.class),
    WINDOW_ENTRUSTED(41, BatchRecord.AtomicMigrationStarted.class),
    WINDOW_SWITCHED(42, BatchRecord.BatchCutOver.class),
    COPY_END_CHANGED(43, BatchRecord.CopyEndChanged.class),
    REPLICAS_REQUIRED(20, ReplicationRecord.ReplicasRequired.class),
    LEASE_CHANGED(29, ReplicationRecord.LeaseChanged.class),
    MAINTENANCE_PAUSED(21, MaintenanceRecord.MaintenancePaused.class),
    PAUSE_COUNTED(22, MaintenanceRecord.PauseTimeUpdated.class),
    MAINTENANCE_ENDED(23, MaintenanceRecord.MaintenanceEnded.class),
    NODE_DRAINED(24, MaintenanceRecord.NodeDrained.class),
    DRAIN_ENDED(25, MaintenanceRecord.DrainEnded.class),
    SHARD_REASSIGNED(26, LayoutRecord.ShardReassigned.class),
    SLOTS_TAKEN(27, LayoutRecord.SlotsTaken.class),
    SHARD_RECOVERED(28, LayoutRecord.ShardRecovered.class),
    CUSTODY_CHANGED(45, ManagementModeChanged.class),
    ERA_BEGUN(49, GenerationStarted.class),
    REPLICAS_ADMITTED(46, ReplicationRecord.ReplicasAdmitted.class),
    NODE_DROPPED(47, NodeRecord.NodeDropped.class),
    FOREIGN_CHANGE_ANSWERED(48, ForeignChangeHandled.class),
    OUTSIDE_ADDRESS_CHANGED(60, NodeRecord.ExternalAddressChanged.class),
    DECLARATION_CHANGED(61, DeclarationChanged.class),
    DOWN_NODES_CHANGED(62, NodeRecord.DownNodesChanged.class),
    SENTINEL_TARGET_CHANGED(63, NodeRecord.SentinelTargetChanged.class),
    GROUP_CHANGED(64, GroupChanged.class),
    CHECKPOINT_TAKEN(65, CheckpointTaken.class),
    IN_SYNC_SET_ENDED(66, InSyncSetEnded.class),
    STANDBY_CHANGED(67, ReplicationRecord.StandbyChanged.class),
    FEATURE_LEVEL_RAISED(68, FeatureLevelRaised.class),
    NODE_RETIRED(69, NodeRecord.NodeRetired.class),
    DATA_SET_CHANGED(70, ReplicationRecord.DataSetChanged.class),
    BACKUP_REPORTED(71, MaintenanceRecord.BackupReported.class),
    SETTINGS_REPLACED(72, SettingsReplaced.class),
    DATA_BOUNDS_CHANGED(73, ReplicationRecord.DataBoundsChanged.class, FeatureLevel.V0_5),
    PEERS_DROPPED(74, ReplicationRecord.PeersDropped.class, FeatureLevel.V0_5),
    SITE_DECLARED(75, SiteRecord.SiteDeclared.class, FeatureLevel.V0_5),
    SITE_RETIRED(76, SiteRecord.SiteRetired.class, FeatureLevel.V0_5),
    SITE_ACTIVATED(77, SiteRecord.SiteActivated.class, FeatureLevel.V0_5),
    STATE_COPIED(78, SiteRecord.StateCopied.class, FeatureLevel.V0_5);

    private static final Map<Class<?>, RecordType> BY_CLASS =
            Arrays.stream(values()).collect(Collectors.toMap(type -> type.record, Function.identity()));

    private final int tag;
    private final Class<? extends Record> record;
    private final int level;

    <T extends Record & SlotMapRecord> RecordType(int tag, Class<T> record) {
        this(tag, record, FeatureLevel.OLDEST);
    }

    <T extends Record & SlotMapRecord> RecordType(int tag, Class<T> record, int level) {
        this.tag = tag;
        this.record = record;
        this.level = level;
    }

    static RecordType of(SlotMapRecord record) {
        return BY_CLASS.get(record.getClass());
    }

    /** Returns the {@link FeatureLevel} that the cluster must reach before this type may be proposed. */
    public int level() {
        return level;
    }

    int tag() {
        return tag;
    }

    SlotMapRecord read(BinaryInput in) {
        return (SlotMapRecord) FieldCodec.read(in, record);
    }
}

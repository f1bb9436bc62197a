package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static io.slotkeeper.core.fixture.Samples.node;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.ShardSettings;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.protocol.TimerTarget;
import io.slotkeeper.core.raftlog.BatchRecord.AtomicMigrationStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCopyStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCutOver;
import io.slotkeeper.core.raftlog.BatchRecord.BatchDirectionChanged;
import io.slotkeeper.core.raftlog.BatchRecord.BatchHandedOver;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesClosed;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesOpened;
import io.slotkeeper.core.raftlog.BatchRecord.CopyEndChanged;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardReassigned;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardRecovered;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardRemoved;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardsPlanned;
import io.slotkeeper.core.raftlog.LayoutRecord.SizeChanged;
import io.slotkeeper.core.raftlog.LayoutRecord.SlotsTaken;
import io.slotkeeper.core.raftlog.MaintenanceRecord.BackupReported;
import io.slotkeeper.core.raftlog.MaintenanceRecord.DrainEnded;
import io.slotkeeper.core.raftlog.MaintenanceRecord.MaintenanceEnded;
import io.slotkeeper.core.raftlog.MaintenanceRecord.MaintenancePaused;
import io.slotkeeper.core.raftlog.MaintenanceRecord.NodeDrained;
import io.slotkeeper.core.raftlog.MaintenanceRecord.PauseTimeUpdated;
import io.slotkeeper.core.raftlog.NodeRecord.DownNodesChanged;
import io.slotkeeper.core.raftlog.NodeRecord.ExternalAddressChanged;
import io.slotkeeper.core.raftlog.NodeRecord.NodeDropped;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRetired;
import io.slotkeeper.core.raftlog.NodeRecord.SentinelTargetChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationReplanned;
import io.slotkeeper.core.raftlog.OperationRecord.OperationThrottled;
import io.slotkeeper.core.raftlog.OperationRecord.SlotsSkipped;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataBoundsChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataSetChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.LeaseChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.PeersDropped;
import io.slotkeeper.core.raftlog.ReplicationRecord.ReplicasAdmitted;
import io.slotkeeper.core.raftlog.ReplicationRecord.ReplicasRequired;
import io.slotkeeper.core.raftlog.ReplicationRecord.StandbyChanged;
import io.slotkeeper.core.raftlog.SiteRecord.SiteActivated;
import io.slotkeeper.core.raftlog.SiteRecord.SiteDeclared;
import io.slotkeeper.core.raftlog.SiteRecord.SiteRetired;
import io.slotkeeper.core.raftlog.SiteRecord.StateCopied;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.StreamOffset;
import io.slotkeeper.core.slot.SlotSet;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One value of every record and command type. The golden files hold their released encodings. */
final class GoldenSamples {
    private GoldenSamples() {}

    static List<SlotMapRecord> records() {
        return List.of(
                new ClusterInitialized("c-1", new ClusterSettings(3, 1), AT),
                new SizeChanged(new ClusterSettings(2, 0), AT),
                new NodeRegistered(node(1), AT),
                new ShardsPlanned(List.of(Samples.s1(), Samples.s2()), AT),
                new ShardFormed("s1", 812, AT),
                Samples.elected(ElectionKind.SWITCHOVER, 2, 2),
                new PrimaryActivated("s1", 2, Map.of("detectMicros", 300L, "epoch", 2L), AT),
                new ElectionAborted("s1", 2, "PROMOTION_FAILED", "It failed – größer.", AT),
                new DecisionRecorded("s1", "AGENT_LOST", "Silent.", AT),
                new PublishTimed("s1", 2, 450),
                new LeaderNoOp(7),
                Samples.operationStarted(),
                new OperationChanged(
                        1,
                        OperationState.RUNNING,
                        new OperationStatus(OperationState.PAUSED, "BUSY_KEY", "Twice."),
                        AT),
                new OperationReplanned(
                        1,
                        OperationPlan.spreading(
                                OperationKind.REBALANCE,
                                "",
                                "rebalance.",
                                List.of(Samples.move("0-63")),
                                new Spread(Placement.RING, Map.of("s2", 0.5))),
                        AT),
                new OperationThrottled(1, 5000, AT),
                new BatchesOpened(1, 1, List.of(Samples.move("0-63"))),
                new BatchCopyStarted(1, 1),
                new AtomicMigrationStarted(1, 1),
                new BatchHandedOver(1, 1, 640, 64_000),
                new BatchCutOver(new BatchHandedOver(1, 1, 640, 64_000), new ReplicationPosition(7, 4711)),
                new CopyEndChanged(1, 1, ReplicationPosition.NOWHERE),
                new BatchDirectionChanged(1, 2, true),
                new BatchesClosed(1, List.of(1, 2)),
                new SlotsSkipped(1, Samples.move("64"), AT),
                new ShardRemoved("s2", "OPERATION_DONE", AT),
                new ReplicasRequired("s2", 1, 1, "WRITES_NEED_A_REPLICA", "In time.", AT),
                new LeaseChanged("s2", 1, 4000, "LEASE_LONGER", "Late.", AT),
                new ManagementModeChanged(
                        3,
                        ManagementMode.OBSERVING,
                        ManagementMode.TAKING_OVER,
                        List.of(Samples.s1()),
                        new TreeMap<>(Map.of(id(1), NodeConfig.DEFAULTS)),
                        new ManagementModeChanged.Reason("ADOPT_REQUESTED", "Three nodes."),
                        AT),
                new GenerationStarted(1_766_237_569),
                new MaintenancePaused("s1", 600_000, "New kernel", AT),
                new PauseTimeUpdated("s1", 590_000),
                new MaintenanceEnded("s1", "PAUSE_OVER", AT),
                new NodeDrained(id(4), "run4", AT),
                new DrainEnded(id(4), "DRAIN_UNDONE", "Undone.", AT),
                new ShardReassigned("s1", 1, new TreeMap<>(Map.of("s2", SlotSet.parse("0-8191"))), AT),
                new SlotsTaken("s2"),
                new ShardRecovered("s1", AT),
                new ReplicasAdmitted("s1", List.of(id(4))),
                new NodeDropped(id(4), AT),
                new ExternalAddressChanged("a1", Optional.of(new Address("redis.example", 31_000)), AT),
                new DeclarationChanged(1, "user:app", Optional.of("on ~* +@all"), AT),
                new DownNodesChanged("s1", List.of(id(2), id(3))),
                new SentinelTargetChanged(id(1), true),
                checkpointTaken(),
                new InSyncSetEnded("s1", "IN_SYNC_SET_ENDED", "No replica.", AT),
                new StandbyChanged(id(3), true, AT),
                new FeatureLevelRaised(3),
                dataSetChanged(),
                dataBoundsChanged(),
                new PeersDropped("s1", 1, List.of(id(2))),
                new SiteDeclared("remote", true),
                new SiteRetired(AT),
                new SiteActivated(1_760_000_000L, AT),
                new StateCopied(ByteBuffer.wrap(new byte[] {1, 2, 3}), true),
                backupReported(),
                settingsReplaced(),
                new NodeRetired(id(9)),
                new GroupChanged(
                        "jobs",
                        Optional.of(group(ShardState.OBSERVED)),
                        Optional.of(group(ShardState.ACTIVE)),
                        new TreeMap<>(Map.of(NodeId.ofAgent("a1"), NodeConfig.DEFAULTS)),
                        new ManagementModeChanged.Reason("ADOPTED", "Two nodes."),
                        AT),
                new ForeignChangeHandled(
                        Optional.of(new ManagementModeChanged(
                                3,
                                ManagementMode.IN_CHARGE,
                                ManagementMode.IN_CHARGE,
                                List.of(Samples.s1()),
                                new TreeMap<>(),
                                new ManagementModeChanged.Reason("FOREIGN_CHANGE", "Moved."),
                                AT)),
                        List.of(Samples.operationStarted())));
    }

    static CheckpointTaken checkpointTaken() {
        List<ReplicaProcess> replicas =
                List.of(new ReplicaProcess(id(2), "run2", "history", "i1", 123_456_789), ReplicaProcess.unknown(id(3)));
        return new CheckpointTaken(
                "s1", 1, new Checkpoint("run1", "history", 4711, 1, List.of(id(2)), replicas, 2, Safeguards.NONE), AT);
    }

    static CheckpointTaken checkpointWithSafeguards() {
        Safeguards safeguards = new Safeguards(
                new TreeMap<>(Map.of(
                        id(1), new Safeguards.Persistence("4242", true, new StreamOffset("aaaaaaaaaaaa", 4700)))),
                List.of(id(3)),
                Optional.of(new Safeguards.Predecessor("earlier", List.of(id(2)))));
        return new CheckpointTaken("s1", 1, checkpointTaken().checkpoint().with(safeguards), AT);
    }

    /** The golden files also fix the node IDs, which must not change between releases. */
    private static Node standalone(String agent, int port) {
        return new Node(NodeId.ofAgent(agent), "10.0.0.1", port, 0, "z1", agent);
    }

    private static Shard group(ShardState state) {
        return new Shard("jobs", 3, SlotSet.all(), state, standalone("a1", 7001), List.of(standalone("a2", 7002)));
    }

    static List<AgentCommand> commands() {
        SlotStateChange slotState = new SlotStateChange(SlotStateChange.Kind.IMPORTING, SlotSet.parse("0-63"), id(2));
        return List.of(
                new SlotCommand.SetSlots(List.of(slotState)),
                new SlotCommand.MeasureSlots(MeasuringMethod.SCAN, SlotSet.parse("0-63"), 4711, 1500),
                new SlotCommand.ScanSlots(SlotSet.parse("0-63"), 1 << 24),
                new SlotCommand.MoveKeys(
                        SlotSet.parse("0-63"), Endpoint.of(node(2)), new MoveLimits(1000, 250, 20, 1 << 24)),
                new SlotCommand.CopySlots(
                        SlotSet.parse("0-63"),
                        Endpoint.of(node(2)),
                        CopyStep.GO_ON,
                        1,
                        new MoveLimits(1000, 250, 20, 0),
                        Optional.empty()),
                new SlotCommand.SaveData(7, 4711),
                new SlotCommand.CutOverSlots(SlotSet.parse("0-63"), Endpoint.of(node(2)), false),
                new SlotCommand.PurgeSlots(SlotSet.parse("0-63"), id(2), 250),
                new SlotCommand.RestoreKeys(SlotSet.parse("0-63"), Endpoint.of(node(2)), 250, Optional.empty()),
                new AgentCommand.Configure(Map.of("cluster-require-full-coverage", "no")),
                new AgentCommand.Meet(List.of(Endpoint.of(node(1)), Endpoint.of(node(2)))),
                new SlotCommand.AssignSlots(SlotSet.parse("0-5460,7000"), 3),
                new AgentCommand.Yield(),
                new AgentCommand.Retire(),
                new AgentCommand.Follow(id(4)),
                new AgentCommand.Replicate(Endpoint.of(standalone("a1", 7001)), "run2"),
                new AgentCommand.Promote(
                        SlotSet.parse("0-5460"),
                        SlotSet.parse("5461-16383"),
                        4711,
                        "history1",
                        "run1",
                        LeaseTiming.defaults(),
                        List.of(slotState),
                        List.of(new FormerPrimary(id(4), 6)),
                        Optional.empty()),
                new AgentCommand.BumpEpoch(6),
                new AgentCommand.PauseWrites(2000),
                new AgentCommand.ResumeWrites(true),
                new AgentCommand.Fence(),
                new AgentCommand.Unfence(),
                new AgentCommand.AllowSync(),
                new AgentCommand.KillNode("run1"),
                new AgentCommand.ProbeNode(Endpoint.of(node(1))),
                new SlotCommand.CountKeys(SlotSet.parse("7,9-11")),
                new SlotCommand.CloseSlots(SlotSet.parse("7,9-11")),
                new AgentCommand.Forget(List.of(id(1), id(2))),
                new AgentCommand.CheckMembers(List.of(id(1), id(2))),
                new AgentCommand.Release(NodeConfig.DEFAULTS, Optional.empty()),
                new AgentCommand.Report(),
                new AgentCommand.Dismiss("AGENT_NAME_TAKEN", "Choose another."),
                new AgentCommand.RequireReplicas(1),
                new SlotCommand.TakeSlots(SlotSet.parse("0-5460")),
                new AgentCommand.Drill(DrillFault.HANG, "run1", 5000, true),
                new AgentCommand.Declare(new Declared(3, new TreeMap<>(Map.of("setting:maxclients", "5000"))), true),
                new AgentCommand.ReadLocalConfig(),
                new AgentCommand.DropSlotClaims(List.of(id(1), id(2))),
                new SlotCommand.DisownSlots(SlotSet.parse("100-399")),
                new AgentCommand.CheckUser("app", "on nopass ~* +get"),
                new AgentCommand.StopScript(),
                new AgentCommand.DisconnectClients(),
                new AgentCommand.BarReplicas(),
                new AgentCommand.LiftBar(),
                new AgentCommand.SettleLostWrites(lostWrites().successor(), "1".repeat(40), "111111111111:4000:1"),
                new AgentCommand.AccessLostWrites("a1-20270115-080000", LostWritesAction.READ, 196_608),
                new AgentCommand.DelaySyncs(true),
                new AgentCommand.HoldTimer(Optional.of(new TimerTarget(Endpoint.of(Samples.node(1)), "run", 42, 180))),
                new AgentCommand.ExpireTimer("run"),
                new AgentCommand.ResumePrimary(Endpoint.of(Samples.node(1))),
                new AgentCommand.Inherit(Optional.of(
                        new ShardSettings(8L << 30, new TreeMap<>(Map.of("maxmemory", "1073741824", "save", ""))))));
    }

    static LostWrites lostWrites() {
        return new LostWrites(
                "a1-20270115-080000",
                1_800_000_000_000L,
                214,
                87,
                true,
                List.of("the backlog was too small"),
                4711,
                new LostWrites.Successor("s1", "2".repeat(40), 4711, 5),
                false);
    }

    static SettingsReplaced settingsReplaced() {
        OwnSettings own = new OwnSettings(new TreeMap<>(Map.of("replica-read-only", "no")));
        return new SettingsReplaced(
                "s1", new TreeMap<>(Map.of(id(2), own)), "Settings are replaced.", 1_800_000_060_000L);
    }

    static BackupReported backupReported() {
        return new BackupReported("", 1_800_000_000_000L, "", "", 1_800_000_060_000L);
    }

    static DataBoundsChanged dataBoundsChanged() {
        StreamOffset marker = new StreamOffset("bbbbbbbbbbbb", 4000);
        return new DataBoundsChanged(
                "s1",
                new DataBounds(
                        1,
                        Optional.of(new Safeguards.Persistence("4711", false, marker)),
                        Optional.of(new StreamOffset("bbbbbbbbbbbb", 3000)),
                        new TreeMap<>(Map.of(id(2), marker)),
                        List.of(id(3))));
    }

    static DataSetChanged dataSetChanged() {
        return new DataSetChanged("s1", 1, new DataSet(List.of("aaaaaaaaaaaa", "bbbbbbbbbbbb"), 1, "run-1", true));
    }
}

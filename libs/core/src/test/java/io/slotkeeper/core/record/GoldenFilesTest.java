package io.slotkeeper.core.record;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static io.slotkeeper.core.fixture.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BriefReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.HeartbeatReader;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SampleHeartbeats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every encoding that a release has written stays readable. A missing golden file is generated in
 * {@code target/golden}: review it, then add it to {@code src/test/resources/golden}. Never change or rename an
 * existing file.
 */
class GoldenFilesTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final String SUFFIX = "-v1.bin";

    /** The names in the released files, for the classes whose simple name differs from them. */
    private static final Map<Class<?>, String> RELEASED_NAMES = Map.ofEntries(
            Map.entry(AtomicMigrationStarted.class, "WindowEntrusted"),
            Map.entry(BatchCopyStarted.class, "WindowCopying"),
            Map.entry(BatchCutOver.class, "WindowSwitched"),
            Map.entry(BatchDirectionChanged.class, "WindowTurned"),
            Map.entry(BatchHandedOver.class, "WindowHandedOver"),
            Map.entry(BatchesClosed.class, "WindowsClosed"),
            Map.entry(BatchesOpened.class, "WindowsOpened"),
            Map.entry(DecisionRecorded.class, "DecisionNoted"),
            Map.entry(ExternalAddressChanged.class, "OutsideAddressChanged"),
            Map.entry(ForeignChangeHandled.class, "ForeignChangeAnswered"),
            Map.entry(GenerationStarted.class, "EraBegun"),
            Map.entry(LeaderNoOp.class, "LeaderPresent"),
            Map.entry(ManagementModeChanged.class, "CustodyChanged"),
            Map.entry(OperationThrottled.class, "OperationTuned"),
            Map.entry(PauseTimeUpdated.class, "PauseCounted"),
            Map.entry(AgentCommand.CheckMembers.class, "Survey"),
            Map.entry(AgentCommand.DropSlotClaims.class, "Disclaim"),
            Map.entry(AgentCommand.ProbeNode.class, "Look"),
            Map.entry(AgentCommand.ReadLocalConfig.class, "Disclose"),
            Map.entry(SlotCommand.CutOverSlots.class, "SwitchSlots"),
            Map.entry(ExternalAddressReport.class, "OutsideReport"));

    /** A golden file's base name, the value that the file encodes, and the codec. */
    record Golden(String file, Object value, Function<Object, byte[]> encode, Function<byte[], Object> decode) {
        @Override
        public String toString() {
            return file;
        }
    }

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

    static List<AgentCommand> commands() {
        SlotStateChange slotState = new SlotStateChange(SlotStateChange.Kind.IMPORTING, SlotSet.parse("0-63"), id(2));
        return List.of(
                new SlotCommand.SetSlots(List.of(slotState)),
                new SlotCommand.ScanSlots(SlotSet.parse("0-63"), 1 << 24),
                new SlotCommand.MoveKeys(
                        SlotSet.parse("0-63"), Endpoint.of(node(2)), new MoveLimits(1000, 250, 20, 1 << 24)),
                new SlotCommand.CopySlots(
                        SlotSet.parse("0-63"),
                        Endpoint.of(node(2)),
                        CopyStep.GO_ON,
                        1,
                        new MoveLimits(1000, 250, 20, 0)),
                new SlotCommand.CutOverSlots(SlotSet.parse("0-63"), Endpoint.of(node(2)), false),
                new SlotCommand.PurgeSlots(SlotSet.parse("0-63"), id(2), 250),
                new SlotCommand.RestoreKeys(SlotSet.parse("0-63"), Endpoint.of(node(2)), 250, Optional.empty()),
                new SlotCommand.MigrateSlots(SlotSet.parse("0-63"), Endpoint.of(node(2)), 250),
                new SlotCommand.SettleSlots(SlotSet.parse("0-63"), id(1), id(2), true),
                new AgentCommand.Configure(Map.of("cluster-require-full-coverage", "no")),
                new AgentCommand.Meet(List.of(Endpoint.of(node(1)), Endpoint.of(node(2)))),
                new SlotCommand.AssignSlots(SlotSet.parse("0-5460,7000"), 3),
                new AgentCommand.Yield(),
                new AgentCommand.Retire(),
                new AgentCommand.Follow(id(4)),
                new AgentCommand.Promote(
                        SlotSet.parse("0-5460"),
                        SlotSet.parse("5461-16383"),
                        4711,
                        "history1",
                        "run1",
                        LeaseTiming.defaults(),
                        List.of(slotState),
                        List.of(new FormerPrimary(id(4), 6))),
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
                new AgentCommand.Release(NodeConfig.DEFAULTS),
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
                new AgentCommand.DisconnectClients());
    }

    private static String releasedName(Class<?> type) {
        return RELEASED_NAMES.getOrDefault(type, type.getSimpleName());
    }

    static Stream<Golden> all() {
        AgentReport report = Samples.report(2, "i1", 9, ProcessState.GONE, Samples.replicaView(2, 1));
        Stream<Golden> records = records().stream()
                .map(r -> new Golden(
                        releasedName(r.getClass()),
                        r,
                        v -> RecordCodec.encode((SlotMapRecord) v),
                        RecordCodec::decode));
        Stream<Golden> commands = commands().stream()
                .map(o -> new Golden(
                        "AgentCommand-" + releasedName(o.getClass()),
                        new GuardedCommand(77, new Guard(5, "s1", 2, 123_456_789), o),
                        v -> ((GuardedCommand) v).encode(),
                        GuardedCommand::decode));
        Stream<Golden> others = Stream.of(
                new Golden("state", Samples.migrating(), v -> StateCodec.encode((ClusterState) v), StateCodec::decode),
                new Golden(
                        "state-outside",
                        Samples.after(
                                Samples.formed(),
                                new ExternalAddressChanged(
                                        "a1", Optional.of(new Address("redis.example", 31_000)), AT)),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-declared",
                        Samples.after(
                                Samples.formed(),
                                new DeclarationChanged(1, "setting:save", Optional.of(""), AT),
                                new DeclarationChanged(2, "user:app", Optional.of("on ~* +@all"), AT)),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-clients",
                        Samples.after(
                                Samples.formed(),
                                new DownNodesChanged("s1", List.of(id(2))),
                                new SentinelTargetChanged(id(1), true)),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-switched",
                        Samples.switched(),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        releasedName(ExternalAddressReport.class),
                        new ExternalAddressReport("a1", Optional.of(new Address("redis.example", 31_000))),
                        v -> ((ExternalAddressReport) v).encode(),
                        ExternalAddressReport::decode),
                new Golden(
                        "Heartbeat",
                        SampleHeartbeats.full("i1", 9, 60),
                        v -> ((Heartbeat) v).encode(),
                        bytes -> new HeartbeatReader().read(bytes)),
                new Golden("AgentReport", report, v -> ((AgentReport) v).encode(), AgentReport::decode),
                new Golden(
                        "BriefReport",
                        new BriefReport(10, 123_456_789, 250, 4711, 3),
                        v -> ((BriefReport) v).encode(),
                        BriefReport::decode),
                new Golden(
                        "CommandReply",
                        new CommandReply(77, CommandReply.Result.FAILED, "no", -1, 250, Map.of("moved", 5L), report),
                        v -> ((CommandReply) v).encode(),
                        CommandReply::decode));
        return Stream.of(records, commands, others).flatMap(Function.identity());
    }

    /** Returns all samples except the heartbeat, which is a tagged message and may end after any section. */
    static Stream<Golden> positional() {
        return all().filter(golden -> !(golden.value() instanceof Heartbeat));
    }

    @ParameterizedTest
    @MethodSource("all")
    void releasedEncodingsAreUnchanged(Golden golden) throws IOException {
        String name = golden.file() + SUFFIX;
        try (InputStream in = GoldenFilesTest.class.getResourceAsStream("/golden/" + name)) {
            if (in == null) {
                Path file = Path.of("target", "golden", name);
                Files.createDirectories(file.getParent());
                Files.write(file, golden.encode().apply(golden.value()));
                fail("there is no golden file " + name + "; it is at " + file + " now, add it to src/test/resources");
            }
            byte[] bytes = in.readAllBytes();
            Object decoded = golden.decode().apply(bytes);
            Object expected = golden.value() instanceof ClusterState state
                    ? withHistoryTextsOf((ClusterState) decoded, state)
                    : golden.value();
            assertThat(decoded).isEqualTo(expected);
            assertThat(golden.encode().apply(expected)).isEqualTo(bytes);
            assertThat(golden.encode().apply(decoded)).isEqualTo(bytes);
        }
    }

    /**
     * Returns the state with the history texts of the released state, and everything else unchanged. The texts are
     * generated when a record is applied, so their wording is not part of the format.
     */
    private static ClusterState withHistoryTextsOf(ClusterState released, ClusterState state) {
        assertThat(released.history()).hasSameSizeAs(state.history());
        List<HistoryEntry> history = IntStream.range(0, state.history().size())
                .mapToObj(i -> withText(
                        state.history().get(i), released.history().get(i).text()))
                .toList();
        return new ClusterState(
                state.clusterId(),
                state.settings(),
                state.map(),
                state.nodes(),
                state.elections(),
                state.electedEpochs(),
                history,
                state.nextSequence(),
                state.maintenance());
    }

    private static HistoryEntry withText(HistoryEntry entry, String text) {
        return new HistoryEntry(
                entry.sequence(),
                entry.atMillis(),
                entry.version(),
                entry.shard(),
                entry.event(),
                entry.code(),
                text,
                entry.stats());
    }

    @Test
    void everyGoldenFileHasASample() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            all().map(golden -> golden.file() + SUFFIX).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("positional")
    void truncatedAndExtendedBytesAreRefused(Golden golden) {
        byte[] whole = golden.encode().apply(golden.value());
        for (int length = 0; length < whole.length; length++) {
            assertRefusedOrRead(golden, Arrays.copyOf(whole, length), true);
        }
        assertRefusedOrRead(golden, Arrays.copyOf(whole, whole.length + 1), true);
    }

    @ParameterizedTest
    @MethodSource("all")
    void corruptBytesCauseOnlyMalformedEncodingExceptions(Golden golden) {
        Random random = new Random(42);
        byte[] whole = golden.encode().apply(golden.value());
        for (int i = 0; i < 2000; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            assertRefusedOrRead(golden, damaged, false);
        }
    }

    @Test
    void everyRecordAndCommandTypeHasASample() {
        assertThat(records().stream().map(SlotMapRecord::type).collect(Collectors.toSet()))
                .containsExactlyInAnyOrder(RecordType.values());
        assertThat(commands().stream().map(AgentCommand::type).collect(Collectors.toSet()))
                .containsExactlyInAnyOrder(CommandType.values());
    }

    private static void assertRefusedOrRead(Golden golden, byte[] bytes, boolean mustRefuse) {
        try {
            assertThat(golden.decode().apply(bytes)).isNotNull();
        } catch (MalformedEncodingException expected) {
            assertThat(expected).hasMessageMatching("(?s).+");
            return;
        }
        assertThat(mustRefuse)
                .as("%s of %d bytes was accepted", golden, bytes.length)
                .isFalse();
    }
}

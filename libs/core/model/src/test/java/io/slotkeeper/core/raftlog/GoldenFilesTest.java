package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BriefReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.HeartbeatReader;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.PeerViewReport;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SampleHeartbeats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.BatchRecord.AtomicMigrationStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCopyStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCutOver;
import io.slotkeeper.core.raftlog.BatchRecord.BatchDirectionChanged;
import io.slotkeeper.core.raftlog.BatchRecord.BatchHandedOver;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesClosed;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesOpened;
import io.slotkeeper.core.raftlog.MaintenanceRecord.PauseTimeUpdated;
import io.slotkeeper.core.raftlog.NodeRecord.DownNodesChanged;
import io.slotkeeper.core.raftlog.NodeRecord.ExternalAddressChanged;
import io.slotkeeper.core.raftlog.NodeRecord.SentinelTargetChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationThrottled;
import io.slotkeeper.core.raftlog.ReplicationRecord.StandbyChanged;
import io.slotkeeper.core.raftlog.SiteRecord.SiteDeclared;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
import org.junit.jupiter.api.Tag;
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

    private static String releasedName(Class<?> type) {
        return RELEASED_NAMES.getOrDefault(type, type.getSimpleName());
    }

    static Stream<Golden> all() {
        AgentReport report = Samples.report(2, "i1", 9, ProcessState.GONE, Samples.replicaView(2, 1));
        GroupReport group = new GroupReport(
                "jobs",
                List.of("10.0.0.9:26379"),
                true,
                2,
                Optional.of(new GroupReport.SentinelChoice(NodeId.ofAddress("10.0.0.1", 6379), 4)));
        Stream<Golden> records = GoldenSamples.records().stream()
                .map(r -> new Golden(
                        releasedName(r.getClass()),
                        r,
                        v -> RecordCodec.encode((SlotMapRecord) v),
                        RecordCodec::decode));
        Stream<Golden> commands = GoldenSamples.commands().stream()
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
                        "state-replicas",
                        Samples.after(
                                Samples.formed(), GoldenSamples.checkpointTaken(), new StandbyChanged(id(3), true, AT)),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-level",
                        Samples.after(Samples.formed(), new FeatureLevelRaised(3)),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-data-sets",
                        Samples.after(Samples.formed(), new FeatureLevelRaised(3), GoldenSamples.dataSetChanged()),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-data-bounds",
                        Samples.after(Samples.formed(), new FeatureLevelRaised(4), GoldenSamples.dataSetChanged())
                                .withDataBounds(new TreeMap<>(Map.of(
                                        "s1", GoldenSamples.dataBoundsChanged().bounds()))),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-sites",
                        Samples.after(Samples.formed(), new FeatureLevelRaised(4), new SiteDeclared("remote", true)),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-backups",
                        Samples.after(Samples.formed(), new FeatureLevelRaised(3), GoldenSamples.backupReported()),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "state-own-settings",
                        Samples.after(Samples.formed(), new FeatureLevelRaised(3), GoldenSamples.settingsReplaced()),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "LostWrites",
                        GoldenSamples.lostWrites(),
                        v -> ((LostWrites) v).toText().getBytes(StandardCharsets.US_ASCII),
                        bytes -> LostWrites.ofText(new String(bytes, StandardCharsets.US_ASCII))
                                .orElseThrow(() -> new MalformedEncodingException("not a record of lost writes"))),
                new Golden(
                        "state-safeguards",
                        Samples.after(
                                Samples.formed(), new FeatureLevelRaised(3), GoldenSamples.checkpointWithSafeguards()),
                        v -> StateCodec.encode((ClusterState) v),
                        StateCodec::decode),
                new Golden(
                        "CheckpointTaken-safeguards",
                        GoldenSamples.checkpointWithSafeguards(),
                        v -> RecordCodec.encode((SlotMapRecord) v),
                        RecordCodec::decode),
                new Golden(
                        "AgentCommand-for-process",
                        new GuardedCommand(77, new Guard(5, "s1", 2, 123_456_789), "run-1", new AgentCommand.Yield()),
                        v -> ((GuardedCommand) v).encode(),
                        GuardedCommand::decode),
                new Golden(
                        "AgentCommand-Promote-pinned",
                        new GuardedCommand(
                                77,
                                new Guard(5, "s1", 2, 123_456_789),
                                new AgentCommand.Promote(
                                        SlotSet.all(),
                                        SlotSet.empty(),
                                        0,
                                        "",
                                        "",
                                        LeaseTiming.defaults(),
                                        List.of(),
                                        List.of(),
                                        Optional.of("a".repeat(40)))),
                        v -> ((GuardedCommand) v).encode(),
                        GuardedCommand::decode),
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
                        "Heartbeat-without-kill",
                        SampleHeartbeats.full("i1", 9, 60),
                        v -> ((Heartbeat) v).encode(),
                        bytes -> new HeartbeatReader().read(bytes)),
                new Golden("GroupReport", group, v -> ((GroupReport) v).encode(), GroupReport::decode),
                new Golden(
                        "Heartbeat-group",
                        withGroup(SampleHeartbeats.bare("i1", 9), group),
                        v -> ((Heartbeat) v).encode(),
                        bytes -> new HeartbeatReader().read(bytes)),
                new Golden("AgentReport", report, v -> ((AgentReport) v).encode(), AgentReport::decode),
                new Golden(
                        "BriefReport",
                        new BriefReport(10, 123_456_789, 250, 4711, 3),
                        v -> ((BriefReport) v).encode(),
                        BriefReport::decode),
                new Golden(
                        "PeerViewReport",
                        new PeerViewReport(new BriefReport(10, 123_456_789, 250, 4711, 3), 77, List.of(id(3))),
                        v -> ((PeerViewReport) v).encode(),
                        PeerViewReport::decode),
                new Golden(
                        "CommandReply",
                        new CommandReply(77, CommandReply.Result.FAILED, "no", -1, 250, Map.of("moved", 5L), report),
                        v -> ((CommandReply) v).encode(),
                        CommandReply::decode));
        return Stream.of(records, commands, others).flatMap(Function.identity());
    }

    /** Returns all samples except the heartbeat, which may end after any section, and those with an added field. */
    static Stream<Golden> positional() {
        return all().filter(golden -> !(golden.value() instanceof Heartbeat)
                && !golden.file().endsWith("-pinned")
                && !golden.file().equals("CheckpointTaken-safeguards"));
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

    /** Agents of release 0.4.0 also report a kill and a CPU limit, which no leader needs any more. */
    @Test
    void aHeartbeatWithUnusedFieldsIsRead() throws IOException {
        try (InputStream in = GoldenFilesTest.class.getResourceAsStream("/golden/Heartbeat" + SUFFIX)) {
            assertThat(new HeartbeatReader().read(in.readAllBytes())).isEqualTo(SampleHeartbeats.full("i1", 9, 60));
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
        return state.withHistory(history, state.nextSequence());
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

    /** A leader of release 0.4.0 sends these only to agents that offer them. */
    static Stream<String> removedCommands() {
        return Stream.of("AgentCommand-MigrateSlots", "AgentCommand-SettleSlots");
    }

    @ParameterizedTest
    @MethodSource("removedCommands")
    void removedCommandsAreRefused(String name) throws IOException {
        byte[] bytes = Files.readAllBytes(GOLDEN.resolve(name + SUFFIX));

        assertThatThrownBy(() -> GuardedCommand.decode(bytes)).isInstanceOf(MalformedEncodingException.class);
    }

    @Test
    void everyGoldenFileHasASample() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.of(all().map(Golden::file), Stream.of("Heartbeat"), removedCommands())
                                    .flatMap(Function.identity())
                                    .map(name -> name + SUFFIX)
                                    .toList());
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
    @Tag("full")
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
        assertThat(GoldenSamples.records().stream().map(SlotMapRecord::type).collect(Collectors.toSet()))
                .containsExactlyInAnyOrder(RecordType.values());
        assertThat(GoldenSamples.commands().stream().map(AgentCommand::type).collect(Collectors.toSet()))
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

    private static Heartbeat withGroup(Heartbeat bare, GroupReport group) {
        return new Heartbeat(
                bare.level(),
                bare.report(),
                bare.leaseStatus(),
                bare.data(),
                bare.condition(),
                bare.externalAddress(),
                bare.load(),
                bare.capabilities(),
                Optional.of(group));
    }
}

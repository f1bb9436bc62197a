package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The versioned binary encoding of the whole state, used for Raft snapshots. Stateless.
 *
 * <p>Format 1 has the cluster ID, the settings and the {@link Body}. Each later format appends one of the {@link #SECTIONS}. A state is
 * written in the oldest format that can represent it.
 */
public final class StateCodec {
    /** The sections of the formats 2, 3 and so on. A format has its own section, and all before it. */
    private static final List<Section<?>> SECTIONS = List.of(
            new Section<>(
                    ExternalAddresses.class,
                    state -> new ExternalAddresses(state.map().externalAddresses()),
                    (read, state) -> state.withExternalAddresses(read.byAgent)),
            new Section<>(Declared.class, ClusterState::declared, (declared, state) -> state.withDeclared(declared)),
            new Section<>(
                    CopyEnds.class, state -> new CopyEnds(state.operations().copyEnds()), CopyEnds::addTo),
            new Section<>(ClientState.class, ClientState::of, ClientState::addTo),
            new Section<>(ReplicaState.class, ReplicaState::of, ReplicaState::addTo),
            new Section<>(
                    Level.class,
                    state -> new Level(state.featureLevel()),
                    (read, state) -> state.withFeatureLevel(read.level)),
            new Section<>(
                    DataSets.class,
                    state -> new DataSets(state.dataSets()),
                    (read, state) -> state.withDataSets(read.byShard)),
            new Section<>(AllSafeguards.class, AllSafeguards::of, AllSafeguards::addTo),
            new Section<>(
                    Backups.class,
                    state -> new Backups(state.maintenance().goodBackups()),
                    (read, state) -> state.withMaintenance(state.maintenance().withGoodBackups(read.byGroup))),
            new Section<>(
                    AllOwnSettings.class,
                    state -> new AllOwnSettings(state.management().ownSettings()),
                    (read, state) -> state.withManagement(state.management().withOwnSettings(read.byNode))),
            new Section<>(
                    AllDataBounds.class,
                    state -> new AllDataBounds(state.dataBounds()),
                    (read, state) -> state.withDataBounds(read.byShard)),
            new Section<>(Sites.class, ClusterState::sites, (sites, state) -> state.withSites(sites)));
    /** The lease durations follow the first section. Formats 1 and 2 have them only if any differs from the configured one. */
    private static final int SECTIONS_BEFORE_LEASES = 1;

    private StateCodec() {}

    public static byte[] encode(ClusterState state) {
        int count = SECTIONS.size();
        while (count > 0 && SECTIONS.get(count - 1).isEmptyIn(state)) {
            count--;
        }
        BinaryOutput out = new BinaryOutput().putByte(count + 1).putText(state.clusterId());
        out.putBoolean(state.initialized());
        state.settings().ifPresent(settings -> FieldCodec.write(out, settings));
        FieldCodec.write(out, Body.of(state));
        int beforeLeases = Math.min(count, SECTIONS_BEFORE_LEASES);
        SECTIONS.subList(0, beforeLeases).forEach(section -> section.write(out, state));
        if (count > beforeLeases || !state.writeRules().leases().isEmpty()) {
            out.putNumbers(state.writeRules().leases());
        }
        SECTIONS.subList(beforeLeases, count).forEach(section -> section.write(out, state));
        return out.toByteArray();
    }

    /**
     * Decodes a state.
     *
     * @throws MalformedEncodingException if the bytes are not a valid state, or need a later release
     */
    public static ClusterState decode(byte[] bytes) {
        BinaryInput in = new BinaryInput(bytes);
        int format = in.getByte();
        if (format < 1 || format > SECTIONS.size() + 1) {
            throw new LaterReleaseException("snapshot format " + format);
        }
        return in.getWhole(_ -> read(in, format - 1));
    }

    private static ClusterState read(BinaryInput in, int sections) {
        String clusterId = in.getText();
        Optional<ClusterSettings> settings =
                in.getBoolean() ? Optional.of(FieldCodec.read(in, ClusterSettings.class)) : Optional.empty();
        ClusterState state = FieldCodec.read(in, Body.class).toState(clusterId, settings);
        int beforeLeases = Math.min(sections, SECTIONS_BEFORE_LEASES);
        for (Section<?> section : SECTIONS.subList(0, beforeLeases)) {
            state = section.read(in, state);
        }
        if (in.hasMore()) {
            state = state.withWriteRules(state.writeRules().withLeases(in.getNumbers()));
        }
        for (Section<?> section : SECTIONS.subList(beforeLeases, sections)) {
            state = section.read(in, state);
        }
        return state;
    }

    /** A part of the state, which is encoded as the components of a record. */
    private record Section<T extends Record>(
            Class<T> type, Function<ClusterState, T> extract, BiFunction<T, ClusterState, ClusterState> addTo) {
        boolean isEmptyIn(ClusterState state) {
            return extract.apply(state).equals(extract.apply(ClusterState.initial()));
        }

        void write(BinaryOutput out, ClusterState state) {
            FieldCodec.write(out, extract.apply(state));
        }

        ClusterState read(BinaryInput in, ClusterState state) {
            return addTo.apply(FieldCodec.read(in, type), state);
        }
    }

    private record ExternalAddresses(SortedMap<String, Address> byAgent) {}

    private record Level(int level) {}

    private record DataSets(SortedMap<String, DataSet> byShard) {}

    private record Backups(SortedMap<String, Long> byGroup) {}

    private record AllOwnSettings(SortedMap<NodeId, OwnSettings> byNode) {}

    private record AllDataBounds(SortedMap<String, DataBounds> byShard) {}

    private record CopyEnds(List<CopyEnd> ends) {
        ClusterState addTo(ClusterState state) {
            Operations before = state.operations();
            return state.withOperations(new Operations(before.all(), before.nextId(), ends));
        }
    }

    /** The part of the state that exists only for the benefit of clients. */
    private record ClientState(List<NodeId> downNodes, List<NodeId> sentinelTargets) {
        static ClientState of(ClusterState state) {
            return new ClientState(List.copyOf(state.map().downNodes()), List.copyOf(state.sentinelTargets()));
        }

        ClusterState addTo(ClusterState state) {
            return state.withDownNodes(downNodes).withSentinelTargets(sentinelTargets);
        }
    }

    private record AllSafeguards(SortedMap<String, Safeguards> byShard) {
        static AllSafeguards of(ClusterState state) {
            SortedMap<String, Safeguards> all = new TreeMap<>();
            state.replicaRoles().checkpoints().forEach((shard, checkpoint) -> all.put(shard, checkpoint.safeguards()));
            all.values().removeIf(Safeguards.NONE::equals);
            return new AllSafeguards(all);
        }

        ClusterState addTo(ClusterState state) {
            ReplicaRoles roles = state.replicaRoles();
            SortedMap<String, Checkpoint> completed = new TreeMap<>(roles.checkpoints());
            completed.replaceAll((shard, checkpoint) -> checkpoint.with(byShard.getOrDefault(shard, Safeguards.NONE)));
            return state.withReplicaRoles(
                    new ReplicaRoles(completed, roles.standbys(), roles.dataBounds(), roles.sites()));
        }
    }

    /** The state of confirmed writes and standbys. */
    private record ReplicaState(
            SortedMap<String, InSyncSet> inSyncSets,
            SortedMap<String, StoredCheckpoint> checkpoints,
            List<NodeId> standbys) {
        static ReplicaState of(ClusterState state) {
            ReplicaRoles roles = state.replicaRoles();
            SortedMap<String, StoredCheckpoint> stored = new TreeMap<>();
            roles.checkpoints().forEach((shard, checkpoint) -> stored.put(shard, StoredCheckpoint.of(checkpoint)));
            return new ReplicaState(state.map().inSyncSets(), stored, roles.standbys());
        }

        ClusterState addTo(ClusterState state) {
            SortedMap<String, Checkpoint> read = new TreeMap<>();
            checkpoints.forEach((shard, stored) -> read.put(shard, stored.with(Safeguards.NONE)));
            return state.withInSyncSets(inSyncSets)
                    .withReplicaRoles(new ReplicaRoles(read, standbys, new TreeMap<>(), Sites.NONE));
        }
    }

    /** The fields of format 1 that follow the cluster id and the settings. */
    private record Body(
            long version,
            List<Shard> shards,
            List<SlotMove> migrations,
            List<Node> nodes,
            List<Election> elections,
            SortedMap<String, Long> electedEpochs,
            List<HistoryEntry> history,
            long nextSequence,
            SortedMap<String, Long> requiredReplicas,
            SortedMap<String, Maintenance.Pause> pauses,
            SortedMap<String, SlotSet> unclaimedSlots,
            SortedMap<NodeId, String> drained,
            ManagementMode mode,
            SortedMap<NodeId, NodeConfig> originalConfig,
            List<Operation> operations,
            long nextOperation,
            Membership membership) {
        static Body of(ClusterState state) {
            return new Body(
                    state.map().version(),
                    List.copyOf(state.map().shards()),
                    state.map().migrations(),
                    List.copyOf(state.nodes().values()),
                    List.copyOf(state.elections().values()),
                    state.electedEpochs(),
                    state.history(),
                    state.nextSequence(),
                    state.writeRules().requiredReplicas(),
                    state.maintenance().pauses(),
                    state.unclaimedSlots(),
                    state.maintenance().drained(),
                    state.management().mode(),
                    state.management().originalConfig(),
                    state.operations().all(),
                    state.operations().nextId(),
                    state.membership());
        }

        ClusterState toState(String clusterId, Optional<ClusterSettings> settings) {
            SortedMap<NodeId, Node> nodesById = new TreeMap<>();
            nodes.forEach(node -> nodesById.put(node.id(), node));
            SortedMap<String, Election> electionsByShard = new TreeMap<>();
            elections.forEach(election -> electionsByShard.put(election.shard(), election));
            return ClusterState.initial().edit(draft -> {
                draft.clusterId = clusterId;
                draft.settings = settings;
                draft.map = SlotMap.of(version, shards, migrations);
                draft.nodes = nodesById;
                draft.elections = electionsByShard;
                draft.electedEpochs = electedEpochs;
                draft.history = history;
                draft.nextSequence = nextSequence;
                draft.writeRules = new WriteRules(requiredReplicas, new TreeMap<>());
                draft.membership = membership;
                draft.operations = new Operations(operations, nextOperation, List.of());
                draft.unclaimedSlots = unclaimedSlots;
                draft.management = new ManagementState(mode, originalConfig, new TreeMap<>());
                draft.maintenance = new Maintenance(pauses, drained, new TreeMap<>());
            });
        }
    }
}

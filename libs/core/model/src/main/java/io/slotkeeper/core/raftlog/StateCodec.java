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

/** The versioned binary encoding of the whole state, used for Raft snapshots. Stateless. */
public final class StateCodec {
    private static final int FORMAT = 1;
    /** Format 1, followed by the external addresses. Written only if a node has such an address. */
    private static final int WITH_EXTERNAL_ADDRESSES = 2;
    /**
     * Format 1, followed by the external addresses, the lease durations and the managed configuration. Written only if
     * the managed configuration has ever been changed.
     */
    private static final int WITH_DECLARED = 3;
    /** Format 3, followed by the {@link CopyEnd}s. Written only during a cutover. */
    private static final int WITH_COPY_ENDS = 4;

    /** Format 4, followed by the {@link ClientState}. Written only if that is not empty. */
    private static final int WITH_CLIENT_STATE = 5;

    /** Format 5, followed by the {@link ReplicaState}. Written only if that is not empty. */
    private static final int WITH_REPLICA_STATE = 6;

    /** Format 6, followed by the feature level. Written only if one is committed. */
    private static final int WITH_FEATURE_LEVEL = 7;

    /** Format 7, followed by the {@link DataSets}. Written only if a shard has one. */
    private static final int WITH_DATA_SETS = 8;

    /** Format 8, followed by the {@link AllSafeguards}. Written only if a checkpoint has any. */
    private static final int WITH_SAFEGUARDS = 9;

    /** Format 9, followed by the times of the good backups. Written only if a backup was reported. */
    private static final int WITH_BACKUPS = 10;

    /** Format 10, followed by the {@link AllOwnSettings}. Written only if a node has any. */
    private static final int WITH_OWN_SETTINGS = 11;

    /** Format 11, followed by the {@link AllDataBounds}. Written only if a shard has any. */
    private static final int WITH_DATA_BOUNDS = 12;

    private static final int WITH_SITES = 13;

    private StateCodec() {}

    public static byte[] encode(ClusterState state) {
        BinaryOutput out = new BinaryOutput();
        SortedMap<String, Address> externalAddresses = state.map().externalAddresses();
        int format = format(state);
        out.putByte(format).putText(state.clusterId()).putBoolean(state.initialized());
        state.settings().ifPresent(settings -> FieldCodec.write(out, settings));
        FieldCodec.write(out, Body.of(state));
        if (format >= WITH_EXTERNAL_ADDRESSES) {
            out.putList(
                    externalAddresses.entrySet(),
                    (o, entry) -> o.putText(entry.getKey()).putAddress(entry.getValue()));
        }
        if (format >= WITH_DECLARED || !state.writeRules().leases().isEmpty()) {
            out.putNumbers(state.writeRules().leases());
        }
        if (format >= WITH_DECLARED) {
            FieldCodec.write(out, state.declared());
        }
        if (format >= WITH_COPY_ENDS) {
            out.putList(state.operations().copyEnds(), FieldCodec::write);
        }
        if (format >= WITH_CLIENT_STATE) {
            FieldCodec.write(out, ClientState.of(state));
        }
        if (format >= WITH_REPLICA_STATE) {
            FieldCodec.write(out, ReplicaState.of(state));
        }
        if (format >= WITH_FEATURE_LEVEL) {
            out.putInt(state.featureLevel());
        }
        if (format >= WITH_DATA_SETS) {
            FieldCodec.write(out, new DataSets(state.dataSets()));
        }
        if (format >= WITH_SAFEGUARDS) {
            FieldCodec.write(out, AllSafeguards.of(state));
        }
        if (format >= WITH_BACKUPS) {
            out.putNumbers(state.maintenance().goodBackups());
        }
        if (format >= WITH_OWN_SETTINGS) {
            FieldCodec.write(out, new AllOwnSettings(state.management().ownSettings()));
        }
        if (format >= WITH_DATA_BOUNDS) {
            FieldCodec.write(out, new AllDataBounds(state.dataBounds()));
        }
        if (format >= WITH_SITES) {
            FieldCodec.write(out, state.sites());
        }
        return out.toByteArray();
    }

    /** Returns the oldest format that can represent the state. */
    private static int format(ClusterState state) {
        if (!state.sites().equals(Sites.NONE)) {
            return WITH_SITES;
        }
        if (!state.dataBounds().isEmpty()) {
            return WITH_DATA_BOUNDS;
        }
        if (!state.management().ownSettings().isEmpty()) {
            return WITH_OWN_SETTINGS;
        }
        if (!state.maintenance().goodBackups().isEmpty()) {
            return WITH_BACKUPS;
        }
        if (!AllSafeguards.of(state).byShard().isEmpty()) {
            return WITH_SAFEGUARDS;
        }
        if (!state.dataSets().isEmpty()) {
            return WITH_DATA_SETS;
        }
        if (state.featureLevel() > 0) {
            return WITH_FEATURE_LEVEL;
        }
        if (!state.replicaRoles().equals(ReplicaRoles.NONE)) {
            return WITH_REPLICA_STATE;
        }
        if (!ClientState.of(state).isEmpty()) {
            return WITH_CLIENT_STATE;
        }
        if (!state.operations().copyEnds().isEmpty()) {
            return WITH_COPY_ENDS;
        }
        if (state.declared().revision() > 0) {
            return WITH_DECLARED;
        }
        return state.map().externalAddresses().isEmpty() ? FORMAT : WITH_EXTERNAL_ADDRESSES;
    }

    /**
     * Decodes a state.
     *
     * @throws MalformedEncodingException if the bytes are not a valid state, or need a later release
     */
    public static ClusterState decode(byte[] bytes) {
        BinaryInput in = new BinaryInput(bytes);
        int format = in.getByte();
        if (format < FORMAT || format > WITH_SITES) {
            throw new LaterReleaseException("snapshot format " + format);
        }
        return in.getWhole(i -> {
            ClusterState state = withLeases(format == FORMAT ? read(i) : readWithExternalAddresses(i), i);
            if (format >= WITH_DECLARED) {
                state = state.withDeclared(FieldCodec.read(i, Declared.class));
            }
            if (format >= WITH_COPY_ENDS) {
                state = withCopyEnds(state, i);
            }
            if (format >= WITH_CLIENT_STATE) {
                state = FieldCodec.read(i, ClientState.class).addTo(state);
            }
            if (format >= WITH_REPLICA_STATE) {
                state = FieldCodec.read(i, ReplicaState.class).addTo(state);
            }
            if (format >= WITH_FEATURE_LEVEL) {
                state = state.withFeatureLevel(i.getInt());
            }
            if (format >= WITH_DATA_SETS) {
                state = state.withDataSets(FieldCodec.read(i, DataSets.class).byShard());
            }
            if (format >= WITH_SAFEGUARDS) {
                state = FieldCodec.read(i, AllSafeguards.class).addTo(state);
            }
            if (format >= WITH_BACKUPS) {
                state = state.withMaintenance(state.maintenance().withGoodBackups(new TreeMap<>(i.getNumbers())));
            }
            if (format >= WITH_OWN_SETTINGS) {
                state = FieldCodec.read(i, AllOwnSettings.class).addTo(state);
            }
            if (format >= WITH_DATA_BOUNDS) {
                state = state.withDataBounds(
                        FieldCodec.read(i, AllDataBounds.class).byShard());
            }
            return format >= WITH_SITES ? state.withSites(FieldCodec.read(i, Sites.class)) : state;
        });
    }

    private static ClusterState withCopyEnds(ClusterState state, BinaryInput in) {
        List<CopyEnd> ends = in.getList(i -> FieldCodec.read(i, CopyEnd.class));
        return state.withOperations(
                new Operations(state.operations().all(), state.operations().nextId(), ends));
    }

    /**
     * Reads the lease durations that differ from the configured one. They are optional, and follow the fields read so
     * far.
     */
    private static ClusterState withLeases(ClusterState state, BinaryInput in) {
        return in.hasMore() ? state.withWriteRules(state.writeRules().withLeases(in.getNumbers())) : state;
    }

    private static ClusterState readWithExternalAddresses(BinaryInput in) {
        ClusterState state = read(in);
        SortedMap<String, Address> externalAddresses = new TreeMap<>();
        in.getList(i -> externalAddresses.put(i.getText(), i.getAddress()) == null);
        return state.withExternalAddresses(externalAddresses);
    }

    private static ClusterState read(BinaryInput in) {
        String clusterId = in.getText();
        Optional<ClusterSettings> settings =
                in.getBoolean() ? Optional.of(FieldCodec.read(in, ClusterSettings.class)) : Optional.empty();
        return FieldCodec.read(in, Body.class).toState(clusterId, settings);
    }

    /** The part of the state that exists only for the benefit of clients. */
    private record ClientState(List<NodeId> downNodes, List<NodeId> sentinelTargets) {
        static ClientState of(ClusterState state) {
            return new ClientState(List.copyOf(state.map().downNodes()), List.copyOf(state.sentinelTargets()));
        }

        boolean isEmpty() {
            return downNodes.isEmpty() && sentinelTargets.isEmpty();
        }

        ClusterState addTo(ClusterState state) {
            return state.withDownNodes(downNodes).withSentinelTargets(sentinelTargets);
        }
    }

    private record DataSets(SortedMap<String, DataSet> byShard) {}

    private record AllDataBounds(SortedMap<String, DataBounds> byShard) {}

    private record AllOwnSettings(SortedMap<NodeId, OwnSettings> byNode) {
        ClusterState addTo(ClusterState state) {
            return state.withManagement(state.management().withOwnSettings(byNode));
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

package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state that the coordinators replicate through Raft. Immutable: only {@link SlotMapRecord#applyTo} produces the
 * next state.
 *
 * @param clusterId the random cluster id; empty until the cluster is initialized
 * @param settings the desired size; empty until the cluster is initialized
 * @param map the published slot map
 * @param nodes all registered nodes, both shard members and spares
 * @param elections the open elections, by shard
 * @param electedEpochs the highest epoch that any election has used, by shard, whether the election completed or was
 *     aborted. This map also stores the {@link #generation}
 * @param history the history events, newest last; see {@link HistoryRetention}
 * @param nextSequence the sequence number of the next history event
 * @param maintenance the replicated decisions that are not part of the slot map
 * @param featureLevel the level of the last {@link FeatureLevelRaised}; 0 if there is none
 * @param dataSets the identity of each managed shard's data
 */
public record ClusterState(
        String clusterId,
        Optional<ClusterSettings> settings,
        SlotMap map,
        SortedMap<NodeId, Node> nodes,
        SortedMap<String, Election> elections,
        SortedMap<String, Long> electedEpochs,
        List<HistoryEntry> history,
        long nextSequence,
        Maintenance maintenance,
        int featureLevel,
        SortedMap<String, DataSet> dataSets) {
    /**
     * The key of the coordinator generation in {@code electedEpochs}. No shard has this name, and releases that predate
     * generations preserve the entry.
     */
    private static final String GENERATION_KEY = "";

    /** The number of the newest history events, which are always kept. */
    public static final int HISTORY_LIMIT = 1000;

    /** Shares the collections with the previous state instead of copying them, so the caller must not modify them. */
    public ClusterState {
        nodes = Collections.unmodifiableSortedMap(nodes);
        elections = Collections.unmodifiableSortedMap(elections);
        electedEpochs = Collections.unmodifiableSortedMap(electedEpochs);
        history = Collections.unmodifiableList(history);
        dataSets = Collections.unmodifiableSortedMap(dataSets);
    }

    /** Returns the state of an empty log. */
    public static ClusterState initial() {
        NavigableMap<NodeId, Node> noNodes = new TreeMap<>();
        return new ClusterState(
                "",
                Optional.empty(),
                SlotMap.empty(),
                noNodes,
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                1,
                Maintenance.none(),
                0,
                new TreeMap<>());
    }

    /**
     * Returns the {@link FencingToken} of the shard's latest election if the old primary survived it, and 0 otherwise. A
     * primary survives an election when it stays primary although the candidate had already been promoted.
     */
    public long survivedElection(Shard shard) {
        long elected = electedEpochs.getOrDefault(shard.id(), 0L);
        boolean survived = elected > shard.epoch()
                && !elections.containsKey(shard.id())
                && history.stream()
                        .anyMatch(entry -> entry.shard().equals(shard.id())
                                && entry.code().equals(ElectionAborted.CANDIDATE_CUT_OFF)
                                && entry.stats().getOrDefault("epoch", 0L) == elected);
        return survived ? FencingToken.of(generation(), elected) : 0;
    }

    public boolean initialized() {
        return settings.isPresent();
    }

    public Optional<Election> election(String shard) {
        return Optional.ofNullable(elections.get(shard));
    }

    /** Returns whether a failover with that epoch is in progress for the shard. */
    public boolean isFailover(String shard, long epoch) {
        return election(shard)
                .filter(e -> e.epoch() == epoch && e.kind() == ElectionKind.FAILOVER)
                .isPresent();
    }

    /**
     * Returns whether an operation that adds or removes nodes must wait, because an affected shard is changing its
     * primary.
     */
    public boolean mustWaitForElection(OperationPlan plan) {
        return MembershipChange.mustWaitForElection(this, plan);
    }

    /** Returns the epoch for the shard's next election. */
    public long nextElectionEpoch(Shard shard) {
        return Math.max(shard.epoch(), electedEpochs.getOrDefault(shard.id(), 0L)) + 1;
    }

    /**
     * Returns the initial state for a new coordinator group that is restored from a backup of this state. The nodes may
     * have changed since the backup, so the group starts in observing mode, without elections or unfinished operations.
     */
    public ClusterState asRestoredFromBackup() {
        // Groups are observed and adopted one by one.
        ShardState settledState = map.isStandalone() ? ShardState.OBSERVED : ShardState.ACTIVE;
        ManagementMode mode = map.isStandalone() ? ManagementMode.IN_CHARGE : ManagementMode.OBSERVING;
        List<Shard> settled = map.shards().stream()
                .map(shard -> shard.state() == ShardState.LOST ? shard : shard.withState(settledState))
                .toList();
        Maintenance next = maintenance
                .withManagement(maintenance.management().withMode(mode))
                .withOperations(operations().ended())
                .withReplicaRoles(maintenance
                        .replicaRoles()
                        .withDataBounds(new TreeMap<>())
                        .withSites(sites().withRole(Sites.Role.ACTIVE)));
        for (Shard shard : settled) {
            next = next.withUnclaimedSlots(shard.id(), SlotSet.empty());
        }
        SlotMap restoredMap =
                SlotMap.of(map.version(), settled, List.of()).withExternalAddresses(map.externalAddresses());
        return new ClusterState(
                clusterId,
                settings,
                restoredMap,
                nodes,
                new TreeMap<>(),
                electedEpochs,
                history,
                nextSequence,
                next,
                featureLevel,
                new TreeMap<>());
    }

    /**
     * Returns the coordinator generation, which is part of the {@link io.slotkeeper.core.protocol.FencingToken} in every
     * command. It is 0 if this group has never taken nodes over from another group.
     */
    public long generation() {
        return electedEpochs.getOrDefault(GENERATION_KEY, 0L);
    }

    ClusterState withFeatureLevel(int level) {
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                elections,
                electedEpochs,
                history,
                nextSequence,
                maintenance,
                level,
                dataSets);
    }

    public Sites sites() {
        return maintenance.replicaRoles().sites();
    }

    ClusterState withSites(Sites next) {
        return withMaintenance(
                maintenance.withReplicaRoles(maintenance.replicaRoles().withSites(next)));
    }

    ClusterState withGeneration(long generation) {
        return withElectedEpoch(GENERATION_KEY, generation);
    }

    ClusterState withElectedEpoch(String shard, long epoch) {
        SortedMap<String, Long> epochs = SortedMaps.with(electedEpochs, shard, epoch);
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                elections,
                epochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    /** Returns the nodes whose id (40 hexadecimal digits) or agent name matches. */
    public Stream<Node> nodesNamed(String idOrAgent) {
        return nodes.values().stream()
                .filter(n -> n.id().hex().equals(idOrAgent) || n.agent().equals(idOrAgent));
    }

    /** Returns the node of the agent with that stable name. */
    public Optional<Node> nodeOfAgent(String agent) {
        return nodes.values().stream().filter(n -> n.agent().equals(agent)).findFirst();
    }

    ClusterState initializedAs(String id, ClusterSettings desired) {
        return new ClusterState(
                id,
                Optional.of(desired),
                map,
                nodes,
                elections,
                electedEpochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    ClusterState withMap(SlotMapDelta delta) {
        return with(map.apply(delta)).withoutObsoleteDataSets();
    }

    /** Returns whether the shard has data that Slotkeeper is responsible for. Any other data may be replaced unnoticed. */
    public boolean canHaveDataSet(Shard shard) {
        return maintenance.management().mode() != ManagementMode.OBSERVING
                && shard.state() != ShardState.OBSERVED
                && shard.state() != ShardState.LOST
                && !shard.slots().isEmpty();
    }

    ClusterState withoutObsoleteDataSets() {
        SortedMap<String, DataSet> kept = new TreeMap<>(dataSets);
        return kept.keySet()
                        .removeIf(
                                id -> map.shard(id).filter(this::canHaveDataSet).isEmpty())
                ? withDataSets(kept).withDataBounds(boundsOf(kept.keySet()))
                : this;
    }

    private SortedMap<String, DataBounds> boundsOf(Set<String> shards) {
        SortedMap<String, DataBounds> kept = new TreeMap<>(dataBounds());
        kept.keySet().retainAll(shards);
        return kept;
    }

    /** Returns the bounds of each shard's data, by shard ID. */
    public SortedMap<String, DataBounds> dataBounds() {
        return maintenance.replicaRoles().dataBounds();
    }

    ClusterState withDataBounds(SortedMap<String, DataBounds> next) {
        return withMaintenance(
                maintenance.withReplicaRoles(maintenance.replicaRoles().withDataBounds(next)));
    }

    ClusterState withDataSets(SortedMap<String, DataSet> next) {
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                elections,
                electedEpochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                next);
    }

    /** Returns a copy with other external addresses, by agent name. */
    ClusterState withExternalAddresses(SortedMap<String, Address> externalAddresses) {
        return with(map.withExternalAddresses(externalAddresses));
    }

    ClusterState withDownNodes(Collection<NodeId> nodes) {
        return with(map.withDownNodes(nodes));
    }

    /** Returns the shard's checkpoint, if it protects confirmed writes. */
    public Optional<Checkpoint> checkpoint(String shard) {
        return map.inSyncSets().containsKey(shard)
                ? Optional.ofNullable(maintenance.replicaRoles().checkpoints().get(shard))
                : Optional.empty();
    }

    ClusterState withInSyncSet(String shard, Checkpoint checkpoint, int acks) {
        return withInSyncSets(SortedMaps.with(map.inSyncSets(), shard, new InSyncSet(checkpoint.members(), acks)))
                .withMaintenance(
                        maintenance.withReplicaRoles(maintenance.replicaRoles().withCheckpoint(shard, checkpoint)));
    }

    ClusterState withoutInSyncSet(String shard) {
        return withInSyncSets(SortedMaps.without(map.inSyncSets(), shard))
                .withMaintenance(
                        maintenance.withReplicaRoles(maintenance.replicaRoles().withoutCheckpoint(shard)));
    }

    ClusterState withInSyncSets(Map<String, InSyncSet> sets) {
        return with(map.withInSyncSets(sets));
    }

    private ClusterState with(SlotMap next) {
        return new ClusterState(
                clusterId,
                settings,
                next,
                nodes,
                elections,
                electedEpochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    ClusterState withNode(Node node) {
        SortedMap<NodeId, Node> next = SortedMaps.with(nodes, node.id(), node);
        return new ClusterState(
                clusterId,
                settings,
                map,
                next,
                elections,
                electedEpochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    ClusterState withoutNode(NodeId node) {
        SortedMap<NodeId, Node> next = SortedMaps.without(nodes, node);
        Maintenance remaining =
                maintenance.withReplicaRoles(maintenance.replicaRoles().withStandby(node, false));
        return new ClusterState(
                clusterId,
                settings,
                map,
                next,
                elections,
                electedEpochs,
                history,
                nextSequence,
                remaining,
                featureLevel,
                dataSets);
    }

    ClusterState withElection(Election election) {
        SortedMap<String, Election> next = SortedMaps.with(elections, election.shard(), election);
        SortedMap<String, Long> epochs = SortedMaps.with(electedEpochs, election.shard(), election.epoch());
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                next,
                epochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    ClusterState withoutElection(String shard) {
        SortedMap<String, Election> next = SortedMaps.without(elections, shard);
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                next,
                electedEpochs,
                history,
                nextSequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    /** Appends a history event at the current version of the slot map. */
    ClusterState withHistory(
            long atMillis, String shard, RecordType event, String code, String text, Map<String, Long> stats) {
        HistoryEntry entry =
                new HistoryEntry(nextSequence, atMillis, map.version(), shard, event.name(), code, text, stats);
        boolean perGroup = map.isStandalone() && featureLevel >= FeatureLevel.V0_5;
        List<HistoryEntry> next = HistoryRetention.append(history, entry, perGroup);
        return withHistory(next, nextSequence + 1);
    }

    ClusterState withHistory(List<HistoryEntry> entries, long sequence) {
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                elections,
                electedEpochs,
                entries,
                sequence,
                maintenance,
                featureLevel,
                dataSets);
    }

    /** Returns the long-running operations, both unfinished and finished. */
    public Operations operations() {
        return maintenance.operations();
    }

    /**
     * Returns the operations that share a queue with those on this shard: all in a cluster, and else those of the group.
     * Records from before {@link FeatureLevel#V0_4} are replayed with one queue for all groups.
     */
    public Operations operationsOf(String shard) {
        return map.isStandalone() && featureLevel >= FeatureLevel.V0_4
                ? operations().of(shard)
                : operations();
    }

    /** Returns the operation that is in progress, or else next, in each queue. */
    public List<Operation> firstOperations() {
        return operations().all().stream()
                .filter(Operation::isLive)
                .filter(live -> {
                    Operations queue = operationsOf(live.plan().shard());
                    return queue.current().or(queue::nextQueued).orElseThrow().id() == live.id();
                })
                .toList();
    }

    ClusterState withOperations(Operations next) {
        return withMaintenance(maintenance.withOperations(next));
    }

    ClusterState withMaintenance(Maintenance next) {
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                elections,
                electedEpochs,
                history,
                nextSequence,
                next,
                featureLevel,
                dataSets);
    }

    /** Returns a slot map change that replaces the given shards. */
    SlotMapDelta deltaOf(String cause, List<Shard> shards) {
        return new SlotMapDelta(map.version() + 1, cause, shards, List.of());
    }
}

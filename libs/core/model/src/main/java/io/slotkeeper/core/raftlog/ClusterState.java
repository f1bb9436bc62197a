package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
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
 * @param featureLevel the level of the last {@link FeatureLevelRaised}; 0 if there is none
 * @param dataSets the identity of each managed shard's data
 * @param replicaRoles the checkpoints of confirmed writes, and the standbys
 * @param writeRules the required replicas and the leases
 * @param sentinelTargets the nodes that Sentinel clients were directed to, and may still be connected to
 * @param membership the nodes that are joining or leaving shards
 * @param operations the long-running operations, both unfinished and finished
 * @param unclaimedSlots the slots that each shard received from a lost shard, and that its primary has not claimed yet
 * @param management the management mode
 * @param declared the managed users, settings and functions
 * @param maintenance the pauses, drains and backups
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
        int featureLevel,
        SortedMap<String, DataSet> dataSets,
        ReplicaRoles replicaRoles,
        WriteRules writeRules,
        SortedSet<NodeId> sentinelTargets,
        Membership membership,
        Operations operations,
        SortedMap<String, SlotSet> unclaimedSlots,
        ManagementState management,
        Declared declared,
        Maintenance maintenance) {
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
        sentinelTargets = Collections.unmodifiableSortedSet(sentinelTargets);
        unclaimedSlots = Collections.unmodifiableSortedMap(unclaimedSlots);
    }

    /** Returns the state of an empty log. */
    public static ClusterState initial() {
        return new ClusterState(
                "",
                Optional.empty(),
                SlotMap.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                1,
                0,
                new TreeMap<>(),
                ReplicaRoles.NONE,
                WriteRules.NONE,
                new TreeSet<>(),
                Membership.none(),
                Operations.none(),
                new TreeMap<>(),
                ManagementState.initial(),
                Declared.NONE,
                Maintenance.NONE);
    }

    /** Returns a copy with the fields that {@code change} sets. */
    ClusterState edit(Consumer<StateDraft> change) {
        StateDraft draft = new StateDraft(this);
        change.accept(draft);
        return draft.build();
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
        return plan.kind().isNodeOperation()
                && (elections.containsKey(plan.shard())
                        || plan.nodes().stream()
                                .flatMap(node -> map.shardOf(node.id()).stream())
                                .anyMatch(shard -> elections.containsKey(shard.id())));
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
        return edit(draft -> {
            draft.map = SlotMap.of(map.version(), settled, List.of()).withExternalAddresses(map.externalAddresses());
            draft.elections = new TreeMap<>();
            draft.dataSets = new TreeMap<>();
            draft.replicaRoles =
                    replicaRoles.withDataBounds(new TreeMap<>()).withSites(sites().withRole(Sites.Role.ACTIVE));
            draft.operations = operations.ended();
            draft.unclaimedSlots = new TreeMap<>();
            draft.management = management.withMode(mode);
        });
    }

    /**
     * Returns the coordinator generation, which is part of the {@link io.slotkeeper.core.protocol.FencingToken} in every
     * command. It is 0 if this group has never taken nodes over from another group.
     */
    public long generation() {
        return electedEpochs.getOrDefault(GENERATION_KEY, 0L);
    }

    ClusterState withFeatureLevel(int level) {
        return edit(draft -> draft.featureLevel = level);
    }

    public Sites sites() {
        return replicaRoles.sites();
    }

    ClusterState withSites(Sites next) {
        return withReplicaRoles(replicaRoles.withSites(next));
    }

    ClusterState withGeneration(long generation) {
        return withElectedEpoch(GENERATION_KEY, generation);
    }

    ClusterState withElectedEpoch(String shard, long epoch) {
        return edit(draft -> draft.electedEpochs = SortedMaps.with(electedEpochs, shard, epoch));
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

    /** Returns whether the node belongs to a shard. */
    public boolean isMember(NodeId node) {
        return map.shardOf(node).isPresent();
    }

    /** Returns whether the node is the primary of a shard. */
    public boolean isPrimary(NodeId node) {
        return map.shardOf(node).map(Shard::primary).map(Node::id).equals(Optional.of(node));
    }

    /** Returns whether the operator has removed the node from its shard, and it has not joined one since. */
    public boolean isRemoved(NodeId node) {
        return membership.retired().contains(node) && !isMember(node);
    }

    /** Returns whether the shard exists, and is in that state. */
    public boolean isShardIn(String shard, ShardState expected) {
        return map.shard(shard).map(Shard::state).equals(Optional.of(expected));
    }

    /** Returns the nodes of all shards. */
    public List<Node> members() {
        return map.shards().stream().flatMap(Shard::nodes).toList();
    }

    /** Returns the registered nodes among these. */
    public Stream<Node> registered(Stream<NodeId> ids) {
        return ids.map(id -> nodes.get(id)).filter(Objects::nonNull);
    }

    ClusterState initializedAs(String id, ClusterSettings desired) {
        return edit(draft -> {
            draft.clusterId = id;
            draft.settings = Optional.of(desired);
        });
    }

    ClusterState withMap(SlotMapDelta delta) {
        return with(map.apply(delta)).withoutObsoleteDataSets();
    }

    /** Returns whether the shard has data that Slotkeeper is responsible for. Any other data may be replaced unnoticed. */
    public boolean canHaveDataSet(Shard shard) {
        return management.mode() != ManagementMode.OBSERVING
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
        return replicaRoles.dataBounds();
    }

    ClusterState withDataBounds(SortedMap<String, DataBounds> next) {
        return withReplicaRoles(replicaRoles.withDataBounds(next));
    }

    ClusterState withDataSets(SortedMap<String, DataSet> next) {
        return edit(draft -> draft.dataSets = next);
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
                ? Optional.ofNullable(replicaRoles.checkpoints().get(shard))
                : Optional.empty();
    }

    ClusterState withInSyncSet(String shard, Checkpoint checkpoint, int acks) {
        return withInSyncSets(SortedMaps.with(map.inSyncSets(), shard, new InSyncSet(checkpoint.members(), acks)))
                .withReplicaRoles(replicaRoles.withCheckpoint(shard, checkpoint));
    }

    ClusterState withoutInSyncSet(String shard) {
        return withInSyncSets(SortedMaps.without(map.inSyncSets(), shard))
                .withReplicaRoles(replicaRoles.withoutCheckpoint(shard));
    }

    ClusterState withInSyncSets(Map<String, InSyncSet> sets) {
        return with(map.withInSyncSets(sets));
    }

    private ClusterState with(SlotMap next) {
        return edit(draft -> draft.map = next);
    }

    ClusterState withNode(Node node) {
        return edit(draft -> draft.nodes = SortedMaps.with(nodes, node.id(), node));
    }

    ClusterState withoutNode(NodeId node) {
        return edit(draft -> draft.nodes = SortedMaps.without(nodes, node))
                .withReplicaRoles(replicaRoles.withStandby(node, false));
    }

    ClusterState withElection(Election election) {
        return edit(draft -> draft.elections = SortedMaps.with(elections, election.shard(), election))
                .withElectedEpoch(election.shard(), election.epoch());
    }

    ClusterState withoutElection(String shard) {
        return edit(draft -> draft.elections = SortedMaps.without(elections, shard));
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
        return edit(draft -> {
            draft.history = entries;
            draft.nextSequence = sequence;
        });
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
        return operations()
                .live()
                .filter(live -> {
                    Operations queue = operationsOf(live.plan().shard());
                    return queue.current().or(queue::nextQueued).orElseThrow().id() == live.id();
                })
                .toList();
    }

    ClusterState withOperations(Operations next) {
        return edit(draft -> draft.operations = next);
    }

    ClusterState withOperation(Operation changed) {
        return withOperations(operations.replace(changed));
    }

    ClusterState withJournal(Operation operation, MoveJournal next) {
        return withOperation(operation.withJournal(next));
    }

    ClusterState withReplicaRoles(ReplicaRoles next) {
        return edit(draft -> draft.replicaRoles = next);
    }

    ClusterState withWriteRules(WriteRules next) {
        return edit(draft -> draft.writeRules = next);
    }

    ClusterState withMembership(Membership next) {
        return edit(draft -> draft.membership = next);
    }

    ClusterState withManagement(ManagementState next) {
        return edit(draft -> draft.management = next);
    }

    ClusterState withDeclared(Declared next) {
        return edit(draft -> draft.declared = next);
    }

    ClusterState withMaintenance(Maintenance next) {
        return edit(draft -> draft.maintenance = next);
    }

    ClusterState withSentinelTargets(Collection<NodeId> targets) {
        return edit(draft -> draft.sentinelTargets = new TreeSet<>(targets));
    }

    /** Returns the slots that the slot map assigns to a shard, but that its primary has not claimed yet. Usually empty. */
    public SlotSet unclaimedSlots(String shard) {
        return unclaimedSlots.getOrDefault(shard, SlotSet.empty());
    }

    ClusterState withUnclaimedSlots(String shard, SlotSet slots) {
        return edit(draft -> draft.unclaimedSlots = slots.isEmpty()
                ? SortedMaps.without(unclaimedSlots, shard)
                : SortedMaps.with(unclaimedSlots, shard, slots));
    }

    /** Removes all decisions about a shard, because a new shard may reuse its id. */
    ClusterState withoutDecisionsAbout(String shard) {
        return withWriteRules(writeRules.withoutShard(shard))
                .withReplicaRoles(replicaRoles.withoutCheckpoint(shard))
                .withMaintenance(maintenance.withoutShard(shard))
                .withUnclaimedSlots(shard, SlotSet.empty());
    }

    /** A mutable copy of a {@link ClusterState}, from which {@link ClusterState#edit} builds the next state. */
    static final class StateDraft {
        String clusterId;
        Optional<ClusterSettings> settings;
        SlotMap map;
        SortedMap<NodeId, Node> nodes;
        SortedMap<String, Election> elections;
        SortedMap<String, Long> electedEpochs;
        List<HistoryEntry> history;
        long nextSequence;
        int featureLevel;
        SortedMap<String, DataSet> dataSets;
        ReplicaRoles replicaRoles;
        WriteRules writeRules;
        SortedSet<NodeId> sentinelTargets;
        Membership membership;
        Operations operations;
        SortedMap<String, SlotSet> unclaimedSlots;
        ManagementState management;
        Declared declared;
        Maintenance maintenance;

        StateDraft(ClusterState state) {
            clusterId = state.clusterId();
            settings = state.settings();
            map = state.map();
            nodes = state.nodes();
            elections = state.elections();
            electedEpochs = state.electedEpochs();
            history = state.history();
            nextSequence = state.nextSequence();
            featureLevel = state.featureLevel();
            dataSets = state.dataSets();
            replicaRoles = state.replicaRoles();
            writeRules = state.writeRules();
            sentinelTargets = state.sentinelTargets();
            membership = state.membership();
            operations = state.operations();
            unclaimedSlots = state.unclaimedSlots();
            management = state.management();
            declared = state.declared();
            maintenance = state.maintenance();
        }

        ClusterState build() {
            return new ClusterState(
                    clusterId,
                    settings,
                    map,
                    nodes,
                    elections,
                    electedEpochs,
                    history,
                    nextSequence,
                    featureLevel,
                    dataSets,
                    replicaRoles,
                    writeRules,
                    sentinelTargets,
                    membership,
                    operations,
                    unclaimedSlots,
                    management,
                    declared,
                    maintenance);
        }
    }
}

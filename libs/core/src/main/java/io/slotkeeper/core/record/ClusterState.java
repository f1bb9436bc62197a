package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.Rank;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Everything that the coordinators replicate. Immutable; {@link SlotMapRecord#applyTo} is the only way to the next state.
 *
 * @param clusterId drawn once, empty before the cluster is initialised
 * @param settings what the user wants; empty before the cluster is initialised
 * @param map the slot map as published
 * @param nodes every registered node, members of shards and spares
 * @param elections open elections by shard
 * @param electedEpochs highest shard epoch ever elected, by shard, finished or given up; and the {@link #era}
 * @param history newest last, at most {@link #HISTORY_LIMIT} entries
 * @param nextSequence sequence of the next history entry
 * @param maintenance what is decided beside the map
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
        Maintenance maintenance) {
    /**
     * Where the era stands among the elected epochs: no shard has this name, and releases that know of no eras keep the number all the same.
     */
    private static final String ERA = "";

    /** How many history entries are kept. */
    public static final int HISTORY_LIMIT = 1000;

    public ClusterState {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        elections = Collections.unmodifiableSortedMap(new TreeMap<>(elections));
        electedEpochs = Collections.unmodifiableSortedMap(new TreeMap<>(electedEpochs));
        history = Collections.unmodifiableList(history);
    }

    /** The state of an empty log. */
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
                Maintenance.none());
    }

    /**
     * {@link Rank} of the newest election of a shard, if its primary went on after that although the candidate had been promoted; 0 otherwise.
     */
    public long outlivedElection(Shard shard) {
        long elected = electedEpochs.getOrDefault(shard.id(), 0L);
        boolean wentOn = elected > shard.epoch()
                && !elections.containsKey(shard.id())
                && history.stream()
                        .anyMatch(entry -> entry.shard().equals(shard.id())
                                && entry.code().equals(ElectionAborted.CANDIDATE_CUT_OFF)
                                && entry.figures().getOrDefault("epoch", 0L) == elected);
        return wentOn ? Rank.of(era(), elected) : 0;
    }

    public boolean initialized() {
        return settings.isPresent();
    }

    public Optional<Election> election(String shard) {
        return Optional.ofNullable(elections.get(shard));
    }

    /** Whether the shard is being failed over, under that epoch. */
    public boolean isFailover(String shard, long epoch) {
        return election(shard)
                .filter(e -> e.epoch() == epoch && e.kind() == ElectionKind.FAILOVER)
                .isPresent();
    }

    /** Whether an operation that changes the nodes of shards has to wait, since one of them is getting another primary. */
    public boolean hasToWait(OperationPlan plan) {
        return MembershipChange.hasToWait(this, plan);
    }

    /** The epoch that the next primary elected for a shard gets. */
    public long nextElectionEpoch(Shard shard) {
        return Math.max(shard.epoch(), electedEpochs.getOrDefault(shard.id(), 0L)) + 1;
    }

    /**
     * What a new group of coordinators begins with that is given this state from a backup. The nodes may have changed since: so it observes
     * them, and nothing is under way.
     */
    public ClusterState observing() {
        List<Shard> settled = map.shards().stream()
                .map(shard -> shard.state() == ShardState.LOST ? shard : shard.withState(ShardState.ACTIVE))
                .toList();
        Maintenance next = maintenance
                .withCustody(new Custody(Charge.OBSERVING, maintenance.custody().former()))
                .withOperations(operations().ended());
        for (Shard shard : settled) {
            next = next.withUntaken(shard.id(), SlotSet.empty());
        }
        SlotMap begun = SlotMap.of(map.version(), settled, List.of()).withOutside(map.outside());
        return new ClusterState(
                clusterId, settings, begun, nodes, new TreeMap<>(), electedEpochs, history, nextSequence, next);
    }

    /** Under which this group's orders reach the agents, see {@link io.slotkeeper.core.protocol.Rank}; 0 when it took no nodes over. */
    public long era() {
        return electedEpochs.getOrDefault(ERA, 0L);
    }

    ClusterState withEra(long era) {
        SortedMap<String, Long> epochs = Entries.with(electedEpochs, ERA, era);
        return new ClusterState(clusterId, settings, map, nodes, elections, epochs, history, nextSequence, maintenance);
    }

    /** The nodes that somebody may mean: by the id, 40 hexadecimal digits, or by the agent's name. */
    public Stream<Node> nodesNamed(String idOrAgent) {
        return nodes.values().stream()
                .filter(n -> n.id().hex().equals(idOrAgent) || n.agent().equals(idOrAgent));
    }

    /** The node that an agent is responsible for, by the agent's stable name. */
    public Optional<Node> nodeOfAgent(String agent) {
        return nodes.values().stream().filter(n -> n.agent().equals(agent)).findFirst();
    }

    ClusterState initializedAs(String id, ClusterSettings wanted) {
        return new ClusterState(
                id, Optional.of(wanted), map, nodes, elections, electedEpochs, history, nextSequence, maintenance);
    }

    ClusterState withMap(SlotMapDelta delta) {
        return with(map.apply(delta));
    }

    /** The same map, in which clients outside reach the nodes elsewhere; by agents' names. */
    ClusterState withOutside(SortedMap<String, Address> outside) {
        return with(map.withOutside(outside));
    }

    private ClusterState with(SlotMap next) {
        return new ClusterState(
                clusterId, settings, next, nodes, elections, electedEpochs, history, nextSequence, maintenance);
    }

    ClusterState withNode(Node node) {
        SortedMap<NodeId, Node> next = Entries.with(nodes, node.id(), node);
        return new ClusterState(
                clusterId, settings, map, next, elections, electedEpochs, history, nextSequence, maintenance);
    }

    ClusterState withoutNode(NodeId node) {
        SortedMap<NodeId, Node> next = Entries.without(nodes, node);
        return new ClusterState(
                clusterId, settings, map, next, elections, electedEpochs, history, nextSequence, maintenance);
    }

    ClusterState withElection(Election election) {
        SortedMap<String, Election> next = Entries.with(elections, election.shard(), election);
        SortedMap<String, Long> epochs = Entries.with(electedEpochs, election.shard(), election.epoch());
        return new ClusterState(clusterId, settings, map, nodes, next, epochs, history, nextSequence, maintenance);
    }

    ClusterState withoutElection(String shard) {
        SortedMap<String, Election> next = Entries.without(elections, shard);
        return new ClusterState(
                clusterId, settings, map, nodes, next, electedEpochs, history, nextSequence, maintenance);
    }

    /** Adds a line to the history, at the map's present version. */
    ClusterState withHistory(
            long atMillis, String shard, RecordType event, String code, String text, Map<String, Long> figures) {
        HistoryEntry entry =
                new HistoryEntry(nextSequence, atMillis, map.version(), shard, event.name(), code, text, figures);
        int drop = Math.max(0, history.size() + 1 - HISTORY_LIMIT);
        List<HistoryEntry> next = new ArrayList<>(history.subList(drop, history.size()));
        next.add(entry);
        return withHistory(next, nextSequence + 1);
    }

    ClusterState withHistory(List<HistoryEntry> entries, long sequence) {
        return new ClusterState(
                clusterId, settings, map, nodes, elections, electedEpochs, entries, sequence, maintenance);
    }

    /** Long-running work, under way and ended. */
    public Operations operations() {
        return maintenance.operations();
    }

    ClusterState withOperations(Operations next) {
        return withMaintenance(maintenance.withOperations(next));
    }

    ClusterState withMaintenance(Maintenance next) {
        return new ClusterState(clusterId, settings, map, nodes, elections, electedEpochs, history, nextSequence, next);
    }

    /** A change of the map that replaces the given shards. */
    SlotMapDelta deltaOf(String cause, List<Shard> shards) {
        return new SlotMapDelta(map.version() + 1, cause, shards, List.of());
    }
}

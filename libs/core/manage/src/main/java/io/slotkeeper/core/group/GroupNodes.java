package io.slotkeeper.core.group;

import io.slotkeeper.core.candidate.PrimaryPreference;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ObservedPrimary;
import io.slotkeeper.core.diagnosis.ObservedPrimary.Witness;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.plan.NaturalOrder;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The registered nodes whose live agents name one group, and what their reports say about the roles. Pure.
 *
 * @param name the name of the group
 * @param all the nodes, sorted by agent name
 * @param reports the group section of each node's heartbeat
 */
public record GroupNodes(String name, List<ObservedNode> all, Map<NodeId, GroupReport> reports) {
    public GroupNodes {
        all = all.stream()
                .sorted(Comparator.comparing(node -> node.node().agent(), NaturalOrder.INSTANCE))
                .toList();
        reports = Map.copyOf(reports);
    }

    /** Returns the nodes of every group that agents name. Removed nodes and those of another group are left out. */
    public static SortedMap<String, GroupNodes> byName(ClusterModel context) {
        Map<String, List<ObservedNode>> nodes = new HashMap<>();
        Map<String, Map<NodeId, GroupReport>> reports = new HashMap<>();
        for (Node node : context.state().nodes().values()) {
            Optional<GroupReport> report = node.isStandalone() ? context.groupOf(node) : Optional.empty();
            if (report.isPresent()
                    && belongsTo(context, node, report.get().name())
                    && context.observed(node).agentAlive()) {
                nodes.computeIfAbsent(report.get().name(), name -> new ArrayList<>())
                        .add(context.observed(node));
                reports.computeIfAbsent(report.get().name(), name -> new HashMap<>())
                        .put(node.id(), report.get());
            }
        }
        SortedMap<String, GroupNodes> groups = new TreeMap<>();
        nodes.forEach((name, members) -> groups.put(name, new GroupNodes(name, members, reports.get(name))));
        return groups;
    }

    private static boolean belongsTo(ClusterModel context, Node node, String name) {
        SlotMap map = context.state().map();
        boolean staysRemoved = map.shard(name).isPresent()
                && context.state().isRemoved(node.id())
                && !context.observed(node).isUpAs(NodeRole.REPLICA);
        return !staysRemoved
                && map.shardOf(node.id())
                        .filter(shard -> !shard.id().equals(name))
                        .isEmpty();
    }

    /** Returns whether every node has reported its state, and whether Sentinels watch it. */
    public boolean isKnown() {
        return all.stream()
                .allMatch(node -> node.isUpWithState() && reports.get(node.id()).listened());
    }

    /** Returns the addresses of the Sentinels that watch any of the nodes, sorted. */
    public List<String> sentinels() {
        return reports.values().stream()
                .flatMap(report -> report.sentinels().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether nothing suggests that the nodes are in use: no key, no Sentinel, and no replication with other servers. */
    public boolean isUnused() {
        long linked = states().filter(ReportedNodeState::linkUp).count();
        return sentinels().isEmpty()
                && states().allMatch(state ->
                        state.keys() == 0 && state.primary().map(this::hasNode).orElse(true))
                && reports.values().stream()
                                .mapToInt(GroupReport::connectedReplicas)
                                .sum()
                        <= linked;
    }

    private boolean hasNode(NodeId id) {
        return reports.containsKey(id);
    }

    int connectedReplicas(ObservedNode node) {
        return reports.get(node.id()).connectedReplicas();
    }

    private Stream<ReportedNodeState> states() {
        return all.stream().flatMap(node -> node.reportedState().stream());
    }

    /** Returns the nodes that report themselves as primaries. */
    public List<ObservedNode> primaries() {
        return all.stream().filter(node -> node.isUpAs(NodeRole.PRIMARY)).toList();
    }

    /**
     * Returns the node that is clearly the primary: the one that the Sentinels announce, or else the only one
     * with that role, or else the only one that a replica is
     * connected to, or else the only one with keys.
     *
     * @param published the primary in the map. Only a node that others follow, or that has keys and accepts
     *     writes, replaces it
     */
    Optional<Node> primary(Optional<Node> published) {
        Predicate<ObservedNode> hasData = node -> hasKeys(node)
                && (published.isEmpty() || !node.reportedState().orElseThrow().fenced());
        return choiceOfSentinels()
                .or(() -> only(node -> published.isEmpty() || isFollowed(node) || hasData.test(node)))
                .or(() -> only(this::isFollowed))
                .or(() -> only(hasData))
                .filter(candidate -> !isDoubtful(candidate));
    }

    /** Returns the primary that the Sentinels announce. After a failover, they leave its predecessor a primary for seconds. */
    public Optional<Node> choiceOfSentinels() {
        return ObservedPrimary.choice(witnesses()).flatMap(choice -> only(node -> choice.isAt(node.node())));
    }

    private List<Witness> witnesses() {
        return all.stream()
                .map(node -> Witness.of(node, reports.get(node.id())))
                .toList();
    }

    /** Returns whether the hellos or a missing report speak against a node that would become the published primary. */
    private boolean isDoubtful(Node candidate) {
        return !new ObservedPrimary().confirm(candidate, witnesses(), 0);
    }

    /** Returns the primary for unused nodes. Replication that the user has set up is kept; otherwise the preferences decide. */
    Optional<Node> primaryOfNewGroup(String preferredZone) {
        return only(this::isFollowed)
                .or(() -> primaries().stream()
                        .max(PrimaryPreference.order(preferredZone))
                        .map(ObservedNode::node));
    }

    private Optional<Node> only(Predicate<ObservedNode> filter) {
        List<ObservedNode> matching = primaries().stream().filter(filter).toList();
        return matching.size() == 1 ? Optional.of(matching.get(0).node()) : Optional.empty();
    }

    private boolean isFollowed(ObservedNode primary) {
        return all.stream().anyMatch(node -> node.isUp() && replicates(node, primary));
    }

    /** Returns whether a node receives the primary's stream. It may know the primary by another name, or be chained. */
    static boolean replicates(ObservedNode node, ObservedNode primary) {
        return node.reportedState()
                .filter(ReportedNodeState::linkUp)
                .filter(state -> node.follows(primary.id())
                        || primary.reportedState()
                                .map(ReportedNodeState::replicationId)
                                .equals(Optional.of(state.replicationId())))
                .isPresent();
    }

    static boolean hasKeys(ObservedNode node) {
        return node.reports(state -> state.keys() > 0);
    }

    Shard asShard(long epoch, ShardState state, Node primary) {
        List<Node> replicas = all.stream()
                .map(ObservedNode::node)
                .filter(node -> !node.id().equals(primary.id()))
                .toList();
        return new Shard(name, epoch, SlotSet.all(), state, primary, replicas);
    }

    /** Returns why the primary cannot be determined, and the remedy. */
    public String whyNoPrimary() {
        return primaries().size() < 2
                ? "no agent of group " + name + " runs beside its primary; start one there"
                : primaries().stream().map(ObservedNode::name).collect(Collectors.joining(" and "))
                        + " are all primaries in group "
                        + name
                        + "; if they hold different data sets, give their agents different --group names, and otherwise run"
                        + " REPLICAOF on those whose data may be overwritten";
    }
}

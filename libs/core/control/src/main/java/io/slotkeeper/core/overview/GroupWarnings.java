package io.slotkeeper.core.overview;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.group.GroupNodes;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.plan.NaturalOrder;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reports the mistakes that are possible only without cluster mode. Slotkeeper changes no node because of them.
 *
 * <pre>
 * FOREIGN_SENTINEL       a Sentinel watches a managed group; makes the group unhealthy
 * PRIMARY_UNCONFIRMED    Sentinel may have replaced an observed group's primary; makes the group unhealthy
 * GROUP_CONFLICT         several data sets have the same group name
 * GROUP_MISMATCH         an agent names another group than the one that its node is in
 * CHAINED_REPLICA        a replica has replicas of its own
 * REPLICA_WITHOUT_AGENT  a primary has more replicas than agents report
 * MIXED_MODES            a server in cluster mode has an agent beside those of groups
 * </pre>
 */
record GroupWarnings(ClusterModel context) {

    Optional<ShardStatus.Finding> unconfirmedPrimary(Shard group) {
        if (!context.state().map().isPrimaryUnknown(group)
                || context.observed(group.primary()).isDown()) {
            return Optional.empty();
        }
        return Optional.of(new ShardStatus.Finding(
                "PRIMARY_UNCONFIRMED",
                "No agent confirms that " + group.primary().label() + " is still the primary of group " + group.id()
                        + ". Sentinel may have promoted another server. Start an agent beside every server."));
    }

    Optional<ShardStatus.Finding> foreignSentinels(Shard group) {
        List<String> sentinels = sentinels(group);
        if (sentinels.isEmpty() || !context.isManaging(group)) {
            return Optional.empty();
        }
        return Optional.of(new ShardStatus.Finding(
                "FOREIGN_SENTINEL",
                "The Sentinels " + String.join(", ", sentinels) + " watch this group. They can undo a failover, which"
                        + " loses writes. Run SENTINEL REMOVE for the group on each of them, or stop them."));
    }

    /** Returns the addresses of the Sentinels that watch a node of the group, sorted. */
    List<String> sentinels(Shard group) {
        return group.nodes()
                .flatMap(node -> liveReport(node).stream())
                .flatMap(report -> report.sentinels().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<GroupReport> liveReport(Node node) {
        return context.observed(node).isUp() ? context.groupOf(node) : Optional.empty();
    }

    /** Reports the code and the text of all warnings that leave a group healthy. A code may occur several times. */
    void check(BiConsumer<String, String> warnings) {
        if (!new GroupMembership(context).isGroupMode()) {
            return;
        }
        Collection<Shard> groups = context.state().map().shards();
        GroupNodes.byName(context).values().stream()
                .flatMap(this::conflicts)
                .forEach(text -> warnings.accept("GROUP_CONFLICT", text));
        groups.stream().flatMap(this::mismatches).forEach(text -> warnings.accept("GROUP_MISMATCH", text));
        groups.stream().flatMap(this::chains).forEach(text -> warnings.accept("CHAINED_REPLICA", text));
        groups.forEach(
                group -> unknownReplicas(group).ifPresent(text -> warnings.accept("REPLICA_WITHOUT_AGENT", text)));
        clusterNodes().forEach(text -> warnings.accept("MIXED_MODES", text));
    }

    /** Returns whether a group stays out of the map because several of its nodes are primaries. */
    boolean hasRivalPrimaries(GroupNodes nodes) {
        return nodes.isKnown()
                && (context.options().adopt() || !nodes.isUnused())
                && nodes.primaries().size() > 1;
    }

    private Stream<String> conflicts(GroupNodes nodes) {
        Optional<Shard> published = context.state().map().shard(nodes.name());
        if (published.isEmpty()) {
            return hasRivalPrimaries(nodes) ? Stream.of(nodes.whyNoPrimary() + ".") : Stream.empty();
        }
        Shard group = published.get();
        if (!context.observed(group.primary()).isUpAs(NodeRole.PRIMARY)) {
            // Nothing can be compared with it, and the advice to follow it would be wrong.
            return Stream.empty();
        }
        GroupMembership membership = new GroupMembership(context);
        // The members of a managed group are repaired, and the analysis table reports them.
        return nodes.all().stream()
                .map(ObservedNode::node)
                .filter(node ->
                        group.state().isManaged() ? group.node(node.id()).isEmpty() : !node.equals(group.primary()))
                .filter(node -> !context.state().isRemoved(node.id()) && membership.hasOwnData(node, group))
                .map(node -> node.label() + " " + membership.obstacle(node).orElseThrow() + ".");
    }

    private Stream<String> mismatches(Shard group) {
        return group.nodes()
                .flatMap(node -> liveReport(node)
                        .filter(report -> !report.name().equals(group.id()))
                        .map(report ->
                                node.label() + " stays in group " + group.id() + ", although its agent names group "
                                        + report.name() + ". Restart the agent with --group " + group.id()
                                        + ", or remove the node with"
                                        + " `slotkeeper remove-replica " + node.agent() + "`.")
                        .stream());
    }

    private Stream<String> chains(Shard group) {
        return group.replicas().stream()
                .filter(this::isChained)
                .map(node -> "Replica " + node.label() + " of group " + group.id() + " has replicas of its own, and"
                        + " chained replicas are not supported. Run REPLICAOF "
                        + group.primary().host() + " "
                        + group.primary().port() + " on them.");
    }

    /** Takes the link and the count from one heartbeat. A former primary's last heartbeat still counts its replicas. */
    private boolean isChained(Node replica) {
        return liveReport(replica)
                        .filter(report -> report.connectedReplicas() > 0)
                        .isPresent()
                && context.sessionOf(replica)
                        .flatMap(session ->
                                context.heartbeats().latest(session.report().identity()))
                        .flatMap(heartbeat -> heartbeat.report().nodeState())
                        .filter(ReportedNodeState::linkUp)
                        .isPresent();
    }

    /** Every member counts as known, even if its agent is silent. So does a replica that is joining or leaving. */
    private Optional<String> unknownReplicas(Shard group) {
        int connected =
                liveReport(group.primary()).map(GroupReport::connectedReplicas).orElse(0);
        if (connected <= group.replicas().size()) {
            return Optional.empty();
        }
        long known = group.replicas().size()
                + context.state().nodes().values().stream()
                        .filter(node -> !context.state().isMember(node.id()))
                        .filter(node ->
                                new GroupMembership(context).namedBy(node).equals(Optional.of(group)))
                        .filter(node -> context.observed(node).isUpAs(NodeRole.REPLICA))
                        .count();
        return connected <= known
                ? Optional.empty()
                : Optional.of("Primary " + group.primary().label() + " has " + connected
                        + " connected replicas, but only "
                        + known + " have an agent in group " + group.id() + ". The others would not follow a failover."
                        + " Start an agent with --group " + group.id() + " beside each of them.");
    }

    private Stream<String> clusterNodes() {
        return context.detector().sessions().stream()
                .map(AgentSession::report)
                .filter(report -> context.detector().isAlive(report.identity().name(), context.now()))
                .filter(report -> report.problem() == NodeProblem.CLUSTER_ENABLED
                        || report.nodeState()
                                .filter(state -> !state.isStandalone())
                                .isPresent())
                .map(AgentReport::identity)
                .sorted(Comparator.comparing(AgentIdentity::name, NaturalOrder.INSTANCE))
                .map(
                        agent -> agent.host() + ":" + agent.port() + " (" + agent.name()
                                + ") runs in cluster mode, so it"
                                + " cannot be in a group. Give all servers of these coordinators the same cluster-enabled setting.");
    }
}

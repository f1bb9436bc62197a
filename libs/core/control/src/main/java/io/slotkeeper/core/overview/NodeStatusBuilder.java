package io.slotkeeper.core.overview;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.plan.NaturalOrder;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the {@link NodeStatus} of every registered node, and of every agent whose node is not registered. */
record NodeStatusBuilder(ClusterModel context) {
    /** An agent without a registered node is omitted after it has sent no heartbeat for this long. */
    private static final long HIDE_AFTER_MILLIS = 10_000;

    /** Returns the status of all nodes, ordered by agent name. */
    List<NodeStatus> nodes() {
        List<NodeStatus> all = new ArrayList<>();
        boolean gathering = context.state().map().shards().isEmpty()
                && !context.options().adopt()
                && !Formation.hasExistingCluster(context);
        context.state().nodes().values().forEach(node -> all.add(registered(node, gathering)));
        Set<String> known = all.stream().map(NodeStatus::agent).collect(Collectors.toSet());
        context.detector().sessions().stream()
                .filter(s -> !known.contains(s.report().identity().name()))
                .filter(s -> context.now().millisSince(s.receivedNanos()) < HIDE_AFTER_MILLIS)
                .filter(s -> !isRemovedAndDown(s))
                .forEach(session -> all.add(unregistered(session)));
        all.sort(Comparator.comparing(NodeStatus::agent, NaturalOrder.INSTANCE));
        return all;
    }

    private boolean isRemovedAndDown(AgentSession session) {
        AgentReport report = session.report();
        return report.nodeState()
                        .filter(state -> context.state().isRemoved(state.id()))
                        .isPresent()
                && (report.process() == ProcessState.GONE
                        || !context.detector().isAlive(report.identity().name(), context.now()));
    }

    private NodeStatus registered(Node node, boolean gathering) {
        Optional<Shard> shard = context.state().map().shardOf(node.id());
        ObservedNode observed = context.observed(node);
        ProcessState process = observed.isReplacedAtAddress()
                ? ProcessState.GONE
                : observed.agentLost() ? ProcessState.UNKNOWN : observed.process();
        NodeProblem reported = observed.report().map(AgentReport::problem).orElse(NodeProblem.NONE);
        NodeProblem problem = gathering && belongsToOtherCluster(observed) ? NodeProblem.FOREIGN_CLUSTER : reported;
        String role = shard.map(s -> s.primary().id().equals(node.id()) ? "primary" : "replica")
                .orElse(reported == NodeProblem.NONE ? "spare" : "unusable");
        long lag = shard.filter(s -> role.equals("replica"))
                .map(s -> context.view(s).lagBytes(observed))
                .orElse(-1L);
        return new NodeStatus(
                node.agent(),
                Optional.of(node),
                shard.map(Shard::id),
                role,
                process,
                observed.agentAlive(),
                ageMillis(context.sessionOf(node)),
                problem,
                observed.reportedState(),
                lag,
                context.state().maintenance().drained().containsKey(node.id()),
                note(observed, process, problem),
                context.groupOf(node),
                context.eligibility().isStandby(observed) ? 0 : observed.priority(),
                context.state().isRemoved(node.id()),
                observed.release());
    }

    /**
     * Returns whether the node belongs to another cluster. Slotkeeper introduces no nodes before the shards are
     * planned, so a node that knows others met them elsewhere, possibly under an earlier log of this cluster.
     */
    private static boolean belongsToOtherCluster(ObservedNode observed) {
        return observed.isUp() && observed.reports(nodeState -> nodeState.knownNodes() > 1);
    }

    private NodeStatus unregistered(AgentSession session) {
        AgentReport report = session.report();
        String agent = report.identity().name();
        NodeProblem problem = context.isForeign(report) ? NodeProblem.FOREIGN_CLUSTER : report.problem();
        return new NodeStatus(
                agent,
                Optional.empty(),
                Optional.empty(),
                "unusable",
                report.process(),
                context.detector().isAlive(agent, context.now()),
                ageMillis(Optional.of(session)),
                problem,
                report.nodeState(),
                -1,
                false,
                problem == NodeProblem.NONE ? "not registered yet" : problem.text(),
                context.heartbeats()
                        .latest(report.identity())
                        .flatMap(Heartbeat::group)
                        .filter(group -> problem != NodeProblem.CLUSTER_DISABLED),
                NodeCondition.DEFAULT_PRIORITY,
                false,
                Optional.empty());
    }

    private String note(ObservedNode observed, ProcessState process, NodeProblem problem) {
        if (problem != NodeProblem.NONE) {
            return problem.text();
        }
        if (!observed.agentAlive()) {
            boolean unreachable =
                    observed.reachable().filter(reached -> !reached).isPresent();
            return !observed.agentLost()
                    ? "no heartbeat yet"
                    : unreachable ? "unreachable, and no heartbeats from its agent" : "no heartbeats from its agent";
        }
        return switch (process) {
            case UP ->
                context.state().maintenance().drained().containsKey(observed.id())
                        ? "drained for a restart"
                        : whyOutsideGroup(observed.node());
            case LOADING -> "loading its data set";
            case GONE ->
                observed.isReplacedAtAddress() ? "down; a different node answers at its address" : "process is down";
            case SILENT -> observed.isHidden() ? "running, but its agent cannot reach it" : "does not answer";
            case BUSY -> "busy and does not answer";
            case HUNG -> "process is hung";
            case UNKNOWN -> "its agent has not reached it yet";
        };
    }

    /** Returns why a node does not join the managed group that its agent names; empty if it does or is a member. */
    private String whyOutsideGroup(Node node) {
        GroupMembership groups = new GroupMembership(context);
        if (!node.isStandalone() || context.state().isMember(node.id())) {
            return "";
        }
        return groups.namedBy(node)
                .filter(context::isManaging)
                .flatMap(group -> groups.obstacle(node))
                .orElse("");
    }

    private long ageMillis(Optional<AgentSession> session) {
        return session.map(s -> context.now().millisSince(s.receivedNanos())).orElse(-1L);
    }
}

package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.FailoverProblems;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks whether a running cluster can be adopted. Each problem names the node, the rule and the remedy.
 *
 * <ul>
 *   <li>There are nodes, their agents are alive, and the nodes respond. Spares do not count; see {@link #members}.
 *   <li>All nodes run the same server version, and pass the {@link BootGuardCheck}.
 *   <li>All nodes are connected, know exactly as many nodes as have agents, and agree on the owner of every slot.
 *   <li>Every slot has an owner, and no slot is being migrated.
 *   <li>Every replica replicates from a primary, not from another replica, and is in sync.
 * </ul>
 */
public final class AdoptionCheck {
    private static final String CHECK = "redis-cli --cluster check";

    private final List<ObservedNode> observedNodes;
    private final List<String> problems = new ArrayList<>();
    private final Map<NodeId, SlotSet> claims = new HashMap<>();

    private AdoptionCheck(List<ObservedNode> observedNodes) {
        this.observedNodes = observedNodes;
    }

    /**
     * Checks the nodes.
     *
     * @param observedNodes all nodes that agents have registered
     * @return the problems, one sentence each; empty if the cluster can be adopted
     */
    public static List<String> problems(List<ObservedNode> observedNodes) {
        return new AdoptionCheck(observedNodes).check();
    }

    /** Returns only the problems of nodes that cannot be queried. */
    static List<String> unavailableNodes(List<ObservedNode> observedNodes) {
        AdoptionCheck check = new AdoptionCheck(observedNodes);
        observedNodes.forEach(check::checkReachable);
        return List.copyOf(check.problems);
    }

    /**
     * Returns the nodes that belong to the cluster. An empty node that knows no other node is a spare, unless all nodes
     * are like that.
     */
    public static List<ObservedNode> members(List<ObservedNode> observedNodes) {
        List<ObservedNode> members =
                observedNodes.stream().filter(observed -> !isSpare(observed)).toList();
        return members.isEmpty() ? observedNodes : members;
    }

    private static boolean isSpare(ObservedNode observed) {
        return observed.isUpAs(NodeRole.PRIMARY)
                && observed.reports(v -> v.keys() == 0 && v.slots().isEmpty() && v.knownNodes() <= 1);
    }

    /** Returns a node that knows more nodes than have agents, if there is one. */
    public static Optional<ObservedNode> findNodeWithUnknownPeers(List<ObservedNode> observedNodes) {
        return observedNodes.stream()
                .filter(s -> s.reports(v -> v.knownNodes() > observedNodes.size()))
                .findFirst();
    }

    private List<String> check() {
        if (observedNodes.isEmpty()) {
            return List.of("No agent has registered a node; start an agent for every node of the cluster.");
        }
        observedNodes.forEach(this::checkReachable);
        if (problems.isEmpty()) {
            observedNodes.forEach(s -> claims.put(s.id(), nodeState(s).slots()));
            checkVersions();
            new FailoverProblems(observedNodes)
                    .obstacles()
                    .forEach(obstacle -> problems.add("No failover could work: " + obstacle + "."));
            BootGuardCheck.ofAdoption(observedNodes).forEach(problem -> problems.add("Node " + problem + "."));
            long digest = ViewDigest.of(claims);
            observedNodes.forEach(observed -> checkNode(observed, digest));
            checkSlots();
        }
        return List.copyOf(problems);
    }

    private void checkReachable(ObservedNode observed) {
        if (!observed.agentAlive()) {
            addProblem(observed, "has an agent that has stopped sending heartbeats; restart the agent");
        } else if (observed.isUnusable()) {
            addProblem(
                    observed,
                    "cannot be used: "
                            + observed.report().orElseThrow().problem().text());
        } else if (!observed.isUp() || observed.reportedState().isEmpty()) {
            addProblem(
                    observed,
                    "does not respond; start it, or remove it with CLUSTER FORGET on all other nodes and stop its agent");
        }
    }

    private void checkVersions() {
        Map<String, List<String>> byVersion = observedNodes.stream()
                .collect(Collectors.groupingBy(
                        s -> nodeState(s).serverVersion(),
                        TreeMap::new,
                        Collectors.mapping(s -> s.node().agent(), Collectors.toList())));
        if (byVersion.size() > 1) {
            problems.add("The nodes run different versions, " + byVersion + "; finish the upgrade first.");
        }
    }

    private void checkNode(ObservedNode observed, long digest) {
        ReportedNodeState nodeState = nodeState(observed);
        if (nodeState.knownNodes() != observedNodes.size()) {
            addProblem(
                    observed,
                    "knows " + nodeState.knownNodes() + " cluster nodes, but " + observedNodes.size()
                            + " nodes have an agent; run exactly one agent for each node of this cluster, and none for other nodes");
        }
        if (!nodeState.anomalies().disconnectedPeers().isEmpty()) {
            addProblem(
                    observed,
                    "has no cluster bus link to " + nodeState.anomalies().disconnectedPeers() + "; wait until `" + CHECK
                            + "` reports no errors");
        }
        for (OpenSlotGroup open : nodeState.anomalies().openSlots()) {
            addProblem(
                    observed,
                    "has slot" + (open.slots().size() == 1 ? " " : "s ") + open.slots() + " in the " + open.direction()
                            + " state; complete the migration, or run `redis-cli --cluster fix`");
        }
        if (nodeState.viewDigest() != digest || !nodeState.clusterOk()) {
            addProblem(
                    observed,
                    "reports cluster_state:fail or disagrees with the primaries about slot owners; wait until `" + CHECK
                            + "` reports no errors");
        }
        if (nodeState.role() == NodeRole.REPLICA) {
            checkReplica(observed, nodeState);
        }
    }

    private void checkReplica(ObservedNode observed, ReportedNodeState nodeState) {
        Optional<ObservedNode> primary = nodeState
                .primary()
                .flatMap(id ->
                        observedNodes.stream().filter(s -> s.id().equals(id)).findFirst());
        if (primary.filter(p -> p.isUpAs(NodeRole.PRIMARY)).isEmpty()) {
            addProblem(
                    observed,
                    "replicates from a node that is not a primary or has no agent; attach it to a primary with CLUSTER REPLICATE");
        } else if (!nodeState.linkUp() || !nodeState.synced()) {
            addProblem(observed, "is not in sync with its primary; wait until the sync completes");
        }
    }

    private void checkSlots() {
        SlotSet missing = SlotSet.all().minus(claims.values().stream().reduce(SlotSet.empty(), SlotSet::union));
        if (!missing.isEmpty()) {
            problems.add("Slots " + missing + " have no owner; assign them first with `redis-cli --cluster fix`.");
        }
    }

    private void addProblem(ObservedNode observed, String text) {
        problems.add("Node " + observed.name() + " " + text + ".");
    }

    private static ReportedNodeState nodeState(ObservedNode observed) {
        return observed.reportedState().orElseThrow();
    }
}

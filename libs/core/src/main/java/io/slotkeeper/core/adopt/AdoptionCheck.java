package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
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
 *   <li>All nodes run the same server version.
 *   <li>All nodes are connected, know exactly as many nodes as have agents, and agree on the owner of every slot.
 *   <li>Every slot has an owner, and no slot is being migrated.
 *   <li>Every replica replicates from a primary, not from another replica, and is in sync.
 * </ul>
 */
public final class AdoptionCheck {
    private static final String CHECK = "redis-cli --cluster check";

    private final List<NodeSight> sights;
    private final List<String> objections = new ArrayList<>();
    private final Map<NodeId, SlotSet> claims = new HashMap<>();

    private AdoptionCheck(List<NodeSight> sights) {
        this.sights = sights;
    }

    /**
     * Checks the nodes.
     *
     * @param sights all nodes that agents have registered
     * @return the problems, one sentence each; empty if the cluster can be adopted
     */
    public static List<String> objections(List<NodeSight> sights) {
        return new AdoptionCheck(sights).check();
    }

    /** Returns only the problems of nodes that cannot be queried. */
    static List<String> absences(List<NodeSight> sights) {
        AdoptionCheck check = new AdoptionCheck(sights);
        sights.forEach(check::checkPresent);
        return List.copyOf(check.objections);
    }

    /**
     * Returns the nodes that belong to the cluster. An empty node that knows no other node is a spare, unless all nodes
     * are like that.
     */
    public static List<NodeSight> members(List<NodeSight> sights) {
        List<NodeSight> members =
                sights.stream().filter(sight -> !isAlone(sight)).toList();
        return members.isEmpty() ? sights : members;
    }

    private static boolean isAlone(NodeSight sight) {
        return sight.isUpAs(NodeRole.PRIMARY)
                && sight.view()
                        .filter(v -> v.keys() == 0 && v.slots().isEmpty() && v.knownNodes() <= 1)
                        .isPresent();
    }

    /** Returns a node that knows more nodes than have agents, if there is one. */
    public static Optional<NodeSight> knowsMore(List<NodeSight> sights) {
        return sights.stream()
                .filter(s ->
                        s.view().filter(v -> v.knownNodes() > sights.size()).isPresent())
                .findFirst();
    }

    private List<String> check() {
        if (sights.isEmpty()) {
            return List.of("No agent has registered a node; start an agent for every node of the cluster.");
        }
        sights.forEach(this::checkPresent);
        if (objections.isEmpty()) {
            sights.forEach(s -> claims.put(s.id(), view(s).slots()));
            checkVersions();
            long digest = ViewDigest.of(claims);
            sights.forEach(sight -> checkNode(sight, digest));
            checkSlots();
        }
        return List.copyOf(objections);
    }

    private void checkPresent(NodeSight sight) {
        if (!sight.agentAlive()) {
            object(sight, "has an agent that has stopped sending heartbeats; restart the agent");
        } else if (sight.isUnusable()) {
            object(
                    sight,
                    "cannot be used: " + sight.report().orElseThrow().problem().text());
        } else if (!sight.isUp() || sight.view().isEmpty()) {
            object(sight, "does not respond; start it, or remove it with CLUSTER FORGET on all other nodes and stop its agent");
        }
    }

    private void checkVersions() {
        Map<String, List<String>> byVersion = sights.stream()
                .collect(Collectors.groupingBy(
                        s -> view(s).serverVersion(),
                        TreeMap::new,
                        Collectors.mapping(s -> s.node().agent(), Collectors.toList())));
        if (byVersion.size() > 1) {
            objections.add("The nodes run different versions, " + byVersion + "; finish the upgrade first.");
        }
    }

    private void checkNode(NodeSight sight, long digest) {
        NodeView view = view(sight);
        if (view.knownNodes() != sights.size()) {
            object(
                    sight,
                    "knows " + view.knownNodes() + " cluster nodes, but " + sights.size() + " nodes have an agent; run exactly one agent for each node of this cluster, and none for other nodes");
        }
        if (!view.looseEnds().lostPeers().isEmpty()) {
            object(
                    sight,
                    "has no cluster bus link to " + view.looseEnds().lostPeers() + "; wait until `" + CHECK + "` reports no errors");
        }
        for (OpenSlotGroup open : view.looseEnds().openSlots()) {
            object(
                    sight,
                    "has slot" + (open.slots().size() == 1 ? " " : "s ") + open.slots() + " in the " + open.direction() + " state; complete the migration, or run `redis-cli --cluster fix`");
        }
        if (view.viewDigest() != digest || !view.clusterOk()) {
            object(
                    sight,
                    "reports cluster_state:fail or disagrees with the primaries about slot owners; wait until `" + CHECK + "` reports no errors");
        }
        if (view.role() == NodeRole.REPLICA) {
            checkReplica(sight, view);
        }
    }

    private void checkReplica(NodeSight sight, NodeView view) {
        Optional<NodeSight> primary = view.primary()
                .flatMap(id -> sights.stream().filter(s -> s.id().equals(id)).findFirst());
        if (primary.filter(p -> p.isUpAs(NodeRole.PRIMARY)).isEmpty()) {
            object(
                    sight,
                    "replicates from a node that is not a primary or has no agent; attach it to a primary with CLUSTER REPLICATE");
        } else if (!view.linkUp() || !view.synced()) {
            object(sight, "is not in sync with its primary; wait until the sync completes");
        }
    }

    private void checkSlots() {
        SlotSet missing = SlotSet.all().minus(claims.values().stream().reduce(SlotSet.empty(), SlotSet::union));
        if (!missing.isEmpty()) {
            objections.add("Slots " + missing + " have no owner; assign them first with `redis-cli --cluster fix`.");
        }
    }

    private void object(NodeSight sight, String text) {
        objections.add("Node " + sight.name() + " " + text + ".");
    }

    private static NodeView view(NodeSight sight) {
        return sight.view().orElseThrow();
    }
}

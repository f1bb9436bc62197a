package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.DataBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the message of each row in the analysis table, as the operator reads it in the status and the history. */
final class FindingMessages {
    private FindingMessages() {}

    static String shardLost(ShardView view) {
        String id = view.shard().id();
        String nodesDown = view.replicas().isEmpty()
                ? "The only node of the " + noun(view) + " is down"
                : "All " + (1 + view.replicas().size()) + " nodes of the " + noun(view) + " are down";
        if (view.shard().slots().isEmpty()) {
            return nodesDown + ". The shard has no slots; remove it with `slotkeeper remove-shard " + id + "`.";
        }
        String others = view.anyNode(ObservedNode::isReplacedAtAddress)
                ? " Different nodes, which do not have its data, now answer at their addresses."
                : "";
        String causes = view.nodes()
                .flatMap(node -> startFailure(node).stream())
                .map(cause -> cause + " ")
                .collect(Collectors.joining());
        return nodesDown + ". The " + noun(view) + " is unavailable until a node comes back." + others + " " + causes
                + DataLossAdvice.of(view);
    }

    static String primaryCrashed(ShardView view) {
        return "Primary " + view.primary().name() + " is down: "
                + (view.primary().isReplacedAtAddress()
                        ? "a different node answers at its address."
                        : view.primary().crossCheck() == CrossCheck.UNREACHABLE
                                ? "it refuses its agent's connections, and no other host reaches it."
                                : "its process has exited or is shutting down.");
    }

    /** Names the cause if it is known, and otherwise the most common causes. */
    static String replicaCutOff(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.isCutOff() || ShardConditions.lagsFarBehind(view, replica))
                .map(replica -> !replica.isCutOff()
                        ? "Replica " + replica.name() + " lacks writes that are more than "
                                + DataBounds.MAX_LAG_MILLIS / 1000
                                + " s old, so it would not be promoted automatically. Its link is slow or drops packets."
                        : "Replica " + replica.name() + " has received no replication data for "
                                + replica.cutOffMillis() / 1000 + " s and lacks all writes since then: "
                                + olderVersion(view, replica)
                                        .or(() -> replica.data()
                                                .map(DataReport::linkDownReason)
                                                .filter(reason -> !reason.isEmpty()))
                                        .orElse("its link to " + view.primary().name()
                                                + " is down. Check the replica's log; the usual causes are masterauth, a certificate, or"
                                                + " the primary's client-output-buffer-limit")
                                + ".")
                .collect(Collectors.joining(" "));
    }

    /**
     * Blames the version only if the replica needs a full sync, because the replication stream works across versions.
     */
    private static Optional<String> olderVersion(ShardView view, ObservedNode replica) {
        boolean needsFullSync =
                replica.reportedState().filter(ReportedNodeState::synced).isEmpty();
        return needsFullSync && VersionSkew.olderThan(view, view.primary()).contains(replica)
                ? Optional.of(
                        "it runs " + replica.release().orElseThrow() + " and probably cannot load a full sync from "
                                + view.primary().release().orElseThrow() + "; upgrade it")
                : Optional.empty();
    }

    static String primaryLoading(ShardView view) {
        return "Primary " + view.primary().name()
                + " has restarted and is still loading its data set; a replica already has the data in memory.";
    }

    static String primaryHung(ShardView view) {
        return "Primary " + view.primary().name()
                + (view.primary().isBusyTooLong()
                        ? " is running, but has not answered for too long."
                        : " does not answer, and its process is stopped or stuck.");
    }

    static String primaryBusy(ShardView view) {
        return "Primary " + view.primary().name()
                + " does not answer, but appears to be busy. Slotkeeper waits, because the load would follow a failover. To kill the server and fail over now, run `slotkeeper failover "
                + view.shard().id() + "`.";
    }

    static String primaryPartitioned(ShardView view) {
        return "Agent " + view.primary().node().agent()
                + " has stopped sending heartbeats, and the leader cannot reach primary "
                + view.primary().node().address()
                + ", although a replica's agent can. To replace the primary, run `slotkeeper failover "
                + view.shard().id() + "`.";
    }

    static String splitClaim(ShardView view) {
        return names(view, replica -> ShardConditions.claims(view, replica))
                + (view.shard().isStandalone()
                        ? " acts as a second primary beside "
                        : " claims slots that belong to primary ")
                + view.primary().name() + ".";
    }

    static String primaryUnreachable(ShardView view) {
        return "Agent " + view.primary().node().agent()
                + " has stopped sending heartbeats, and neither the leader nor the replicas can reach primary "
                + view.primary().node().address()
                + (view.primary().addressTaken() ? ": a different server answers at that address." : ".");
    }

    static String refusesWrites(ShardView view) {
        WriteObstacle obstacle = view.primary().obstacle().orElseThrow();
        return "Primary " + view.primary().name() + " cannot serve clients: " + obstacle.text() + ". To fix this, "
                + obstacle.remedy(view.shard()) + ".";
    }

    static String replicaRefusesWrites(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.obstacle().isPresent())
                .map(replica -> "Replica " + replica.name() + " could not serve clients if it were promoted: "
                        + replica.obstacle().get().text() + ". To fix this, "
                        + replica.obstacle().get().remedy(view.shard()) + ".")
                .collect(Collectors.joining(" "));
    }

    static String agentLost(ShardView view) {
        Predicate<ObservedNode> silent = node -> node.agentLost() && !node.agentMoved();
        List<String> causes = new ArrayList<>();
        if (view.anyNode(silent)) {
            causes.add("No heartbeats from " + agents(view, silent)
                    + ". A node without a running agent cannot be fenced or repaired; restart the agent.");
        }
        view.nodes()
                .filter(ObservedNode::agentMoved)
                .forEach(
                        node -> causes.add(
                                "The agent of " + node.name()
                                        + " has moved to a different address, so the node cannot be fenced or repaired. Start the node where its agent runs, and stop it if it still runs elsewhere."));
        return String.join(" ", causes)
                + view.replicas().stream()
                        .filter(replica ->
                                replica.agentLost() && !replica.reachable().orElse(false))
                        .map(replica -> " If the host is permanently lost, remove the replica with `slotkeeper forget "
                                + replica.node().agent() + "`.")
                        .collect(Collectors.joining());
    }

    static String nodeHidden(ShardView view) {
        return view.nodes()
                        .filter(ObservedNode::isHidden)
                        .map(
                                node -> node.name()
                                        + " is running, but its agent cannot reach it, so it cannot be fenced, promoted or repaired.")
                        .collect(Collectors.joining(" "))
                + " Check the firewall on that host, the server's bind and port settings, and the agent's --redis.";
    }

    static String replicaDiverged(ShardView view) {
        return names(view, ObservedNode::hasDiverged) + " failed to apply commands of primary "
                + view.primary().name()
                + ", so it lacks writes and is not promoted. Its log names the commands; the usual causes are fewer databases, a missing"
                + " module and a renamed command. Correct the cause, then empty it with `slotkeeper remove-replica` and add it again.";
    }

    static String wrongPrimary(ShardView view) {
        return names(view, replica -> ShardConditions.followsWrongPrimary(view, replica)) + " should replicate from "
                + view.primary().name() + " but does not."
                + view.replicas().stream()
                        .filter(replica -> ShardConditions.wouldLoseKeysAsReplica(view, replica))
                        .filter(replica -> !ShardConditions.holdsForeignData(view, replica))
                        .map(replica -> DataMessages.keysAtRisk(view, replica))
                        .collect(Collectors.joining());
    }

    static String openSlot(ShardView view) {
        return "Slots " + view.orphanedSlots().abbreviated()
                + " are in the IMPORTING or MIGRATING state on a node of the shard, but no operation is migrating them.";
    }

    static String foreignChange(ShardView view) {
        return view.primary().name() + " and the slot map disagree about slots "
                + view.foreignSlots().abbreviated() + ", which were moved outside Slotkeeper.";
    }

    static String nodeUnusable(ShardView view) {
        return view.nodes()
                .filter(ObservedNode::isUnusable)
                .map(node -> node.name() + " cannot be used: "
                        + node.report().orElseThrow().problem().text() + "." + keepKeysAdvice(view, node))
                .collect(Collectors.joining(" "));
    }

    private static String keepKeysAdvice(ShardView view, ObservedNode node) {
        boolean stray =
                node.report().orElseThrow().problem() == NodeProblem.DATA_WITHOUT_SLOTS && !node.equals(view.primary());
        return stray
                ? " Run `slotkeeper remove-replica " + node.node().agent()
                        + "` to remove the node with its keys intact."
                : "";
    }

    static String replicaDown(ShardView view) {
        return view.replicas().stream()
                .filter(ShardConditions::isUnavailable)
                .map(replica -> replicaDown(view, replica))
                .collect(Collectors.joining(" "));
    }

    private static String replicaDown(ShardView view, ObservedNode replica) {
        String agent = replica.node().agent();
        String remove = "`slotkeeper remove-replica " + agent + "`";
        if (replica.isBlocked()) {
            return "Replica " + replica.name()
                    + " is running but does not answer. If a script blocks it, run SCRIPT KILL or FUNCTION KILL there."
                    + (view.primary().isUp() && !view.isPrimaryUnverified()
                            ? " Otherwise restart it, or remove it with " + remove + "."
                            : " Do not restart it: it may hold the only copy of the data.");
        }
        if (!replica.isReplacedAtAddress()) {
            return startFailure(replica)
                            .map(cause -> "Replica " + cause + " Correct that")
                            .orElse("Replica " + replica.name()
                                    + " is down, and its log should name the cause. Start it")
                    + ", or remove it with " + remove + ".";
        }
        boolean used = replica.report()
                .flatMap(AgentReport::nodeState)
                .filter(occupant -> view.anyNode(node -> node.id().equals(occupant.id())))
                .isPresent();
        return "Replica " + replica.name() + " is down, and a different node answers at its address. "
                + (used
                        ? ""
                        : "Add the new node as a replica with `slotkeeper add-replica "
                                + view.shard().id() + " --nodes " + agent + "`. ")
                + "Remove the lost replica with " + remove + ".";
    }

    /** Returns a sentence that starts with the node's name. */
    private static Optional<String> startFailure(ObservedNode node) {
        return node.condition()
                .flatMap(NodeCondition::startFailure)
                .map(cause -> node.name() + " cannot start: " + cause + ".");
    }

    static String awaitsFirstSync(ShardView view) {
        return "No replica of the " + noun(view) + " has finished its initial sync, so the " + noun(view)
                + " becomes unavailable if " + view.primary().name() + " fails.";
    }

    static String withoutReplica(ShardView view) {
        if (view.primary().isDown() || ShardConditions.isCutOff(view)) {
            return "No replica of the " + noun(view) + " is up either.";
        }
        return "No replica of the " + noun(view) + " is up, so the " + noun(view) + " becomes unavailable if "
                + view.primary().name() + " fails."
                + (view.replicas().isEmpty()
                        ? " Add a replica with `slotkeeper add-replica "
                                + view.shard().id() + "`."
                        : "");
    }

    private static String noun(ShardView view) {
        return ShardNames.noun(view.shard());
    }

    static String names(ShardView view, Predicate<ObservedNode> filter) {
        return view.replicas().stream().filter(filter).map(ObservedNode::name).collect(Collectors.joining(", "));
    }

    private static String agents(ShardView view, Predicate<ObservedNode> filter) {
        return view.nodes().filter(filter).map(n -> "agent " + n.node().agent()).collect(Collectors.joining(", "));
    }
}

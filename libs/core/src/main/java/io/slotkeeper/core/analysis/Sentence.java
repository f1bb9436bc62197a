package io.slotkeeper.core.analysis;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the rows of the analysis table say to people. */
final class Sentence {
    private Sentence() {}

    static String shardLost(ShardView view) {
        String id = view.shard().id();
        String gone = view.replicas().isEmpty()
                ? "The only node of the shard is gone"
                : "All " + (1 + view.replicas().size()) + " nodes of the shard are gone";
        if (view.shard().slots().isEmpty()) {
            return gone + ", and it has no slots: `slotkeeper remove-shard " + id + "` takes it out.";
        }
        String others =
                view.anyNode(NodeSight::isSupplanted) ? " Other nodes, without its data, are at their addresses." : "";
        return gone + "; it waits for one to come back." + others + " " + LastResort.of(view);
    }

    static String primaryCrashed(ShardView view) {
        return "Primary " + view.primary().name() + " is gone: "
                + (view.primary().isSupplanted()
                        ? "another node answers at its address."
                        : "its process has exited or is shutting down.");
    }

    static String primaryKilled(ShardView view) {
        return "Primary " + view.primary().name() + " was killed by its agent: "
                + view.primary().killed().text() + ".";
    }

    static String restartedEmpty(ShardView view) {
        return "Primary " + view.primary().name()
                + " came back without data that a replica still holds, or cannot show that it has all.";
    }

    /** With the two ways out. */
    static String copyWithheld(ShardView view) {
        String shard = view.shard().id();
        String replicas = names(view, replica -> Evidence.isUndecided(view.primary(), replica));
        return "Primary " + view.primary().name() + " may lack writes that " + replicas
                + " holds, and may hold others that are not there, so neither copies the other. To keep what "
                + replicas
                + " holds: `slotkeeper failover "
                + shard + "`; to keep what the primary holds: `slotkeeper failover " + shard + " --to "
                + view.primary().node().agent() + "`.";
    }

    static String copyPostponed(ShardView view) {
        return "Primary " + view.primary().name() + " has restarted and feeds no replica yet: "
                + names(view, replica -> !replica.isUp())
                + " may hold what it lacks. Let it load, bring it and its agent back, or stop it and take it out with `slotkeeper remove-replica`.";
    }

    /** What is known of the cause, and else what it mostly is. */
    static String replicaCutOff(ShardView view) {
        return view.replicas().stream()
                .filter(NodeSight::isCutOff)
                .map(replica -> "Replica " + replica.name() + " has received nothing for "
                        + replica.cutOffMillis() / 1000 + " s, and lacks what was written since: "
                        + olderVersion(view, replica)
                                .or(() -> replica.data()
                                        .map(DataReport::linkTrouble)
                                        .filter(trouble -> !trouble.isEmpty()))
                                .orElse("its link to " + view.primary().name()
                                        + " is down; its log says why, mostly masterauth, a certificate, or"
                                        + " client-output-buffer-limit of the primary")
                        + ".")
                .collect(Collectors.joining(" "));
    }

    /** Only for a replica that needs a full sync: the replication stream works across versions. */
    private static Optional<String> olderVersion(ShardView view, NodeSight replica) {
        boolean needsFullSync = replica.view().filter(NodeView::synced).isEmpty();
        return needsFullSync && VersionSkew.olderThan(view, view.primary()).contains(replica)
                ? Optional.of(
                        "it runs " + replica.release().orElseThrow() + " and probably cannot load a full sync from "
                                + view.primary().release().orElseThrow() + "; upgrade it")
                : Optional.empty();
    }

    static String primaryLoading(ShardView view) {
        return "Primary " + view.primary().name()
                + " has restarted and is loading its data set, which a replica has ready.";
    }

    static String primaryHung(ShardView view) {
        return "Primary " + view.primary().name() + " does not answer, and its process is stopped or stuck.";
    }

    static String primaryBusy(ShardView view) {
        return "Primary " + view.primary().name()
                + " does not answer but seems to be at work; it is waited for until busy-after. `slotkeeper failover "
                + view.shard().id() + "` does not wait.";
    }

    static String primaryPartitioned(ShardView view) {
        return "Agent " + view.primary().node().agent() + " is silent, and its node "
                + view.primary().node().address()
                + " answers a replica's agent but not the leader. `slotkeeper failover "
                + view.shard().id() + "` replaces it.";
    }

    static String splitClaim(ShardView view) {
        return names(view, replica -> Evidence.claims(view, replica)) + " claims slots whose primary is "
                + view.primary().name() + ".";
    }

    static String primaryUnreachable(ShardView view) {
        return "Agent " + view.primary().node().agent() + " is silent, and its node "
                + view.primary().node().address() + " answers neither the leader nor its replicas"
                + (view.primary().usurped() ? ": another server has its address." : ".");
    }

    static String refusesWrites(ShardView view) {
        WriteObstacle obstacle = view.primary().obstacle().orElseThrow();
        return "Primary " + view.primary().name() + " refuses its clients: " + obstacle.text() + ". To mend that, "
                + obstacle.remedy() + ".";
    }

    static String replicaRefusesWrites(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.obstacle().isPresent())
                .map(replica -> "Replica " + replica.name() + " could not take over well: "
                        + replica.obstacle().get().text() + "; "
                        + replica.obstacle().get().remedy() + ".")
                .collect(Collectors.joining(" "));
    }

    static String agentLost(ShardView view) {
        Predicate<NodeSight> silent = node -> node.agentLost() && !node.abandoned();
        List<String> causes = new ArrayList<>();
        if (view.anyNode(silent)) {
            causes.add("No reports from " + agents(view, silent)
                    + "; nobody guards the node beside it. Start the agent again.");
        }
        view.nodes()
                .filter(NodeSight::abandoned)
                .forEach(
                        node -> causes.add(
                                "The agent of " + node.name()
                                        + " is beside it no more; nobody guards it. Start it where its agent is, and stop it if it runs elsewhere."));
        return String.join(" ", causes)
                + view.replicas().stream()
                        .filter(replica ->
                                replica.agentLost() && !replica.reachable().orElse(false))
                        .map(replica -> " If its host is gone for good, `slotkeeper forget "
                                + replica.node().agent() + "` takes the replica out.")
                        .collect(Collectors.joining());
    }

    static String wrongPrimary(ShardView view) {
        return names(view, replica -> Evidence.isWrong(view, replica)) + " should follow "
                + view.primary().name() + " and does not."
                + view.replicas().stream()
                        .filter(replica -> Evidence.clingsToKeys(view, replica))
                        .map(replica -> clingsToKeys(view, replica))
                        .collect(Collectors.joining());
    }

    private static String clingsToKeys(ShardView view, NodeSight former) {
        String agent = former.node().agent();
        String holds = Evidence.holdsFarMore(view, former)
                ? " holds far more keys than the primary"
                : " may hold writes that the primary lacks";
        return " " + agent + holds + ", and would delete them: `slotkeeper failover "
                + view.shard().id() + " --to " + view.primary().node().agent()
                + "` lets it; `slotkeeper remove-replica " + agent + "` takes it out with its keys.";
    }

    static String openSlot(ShardView view) {
        return "Slots " + view.orphans() + " are open on a node of the shard, and no operation moves them.";
    }

    static String foreignChange(ShardView view) {
        return view.primary().name() + " and the slot map disagree about slots " + view.foreignSlots()
                + ": somebody moved them by other means than Slotkeeper.";
    }

    static String nodeUnusable(ShardView view) {
        return view.nodes()
                .filter(NodeSight::isUnusable)
                .map(node -> node.name() + " cannot be used: "
                        + node.report().orElseThrow().problem().text() + "." + keepKeys(view, node))
                .collect(Collectors.joining(" "));
    }

    private static String keepKeys(ShardView view, NodeSight node) {
        boolean stray =
                node.report().orElseThrow().problem() == NodeProblem.DATA_WITHOUT_SLOTS && !node.equals(view.primary());
        return stray ? " `slotkeeper remove-replica " + node.node().agent() + "` takes it out with its keys." : "";
    }

    static String replicaDown(ShardView view) {
        return view.replicas().stream()
                .filter(Evidence::isDown)
                .map(replica -> replicaDown(view, replica))
                .collect(Collectors.joining(" "));
    }

    private static String replicaDown(ShardView view, NodeSight replica) {
        String agent = replica.node().agent();
        String remove = "`slotkeeper remove-replica " + agent + "`";
        if (replica.isBlocked()) {
            return "Replica " + replica.name()
                    + " is running but does not answer. If a script blocks it, run SCRIPT KILL or FUNCTION KILL there."
                    + (view.primary().isUp() && !view.isPrimaryUnverified()
                            ? " Otherwise restart it, or take it out with " + remove + "."
                            : " Do not restart it: it may hold the only copy of the data.");
        }
        if (!replica.isSupplanted()) {
            return "Replica " + replica.name() + " does not answer. Start it again, or take it out with " + remove
                    + ".";
        }
        boolean used = replica.report()
                .flatMap(AgentReport::view)
                .filter(there -> view.anyNode(node -> node.id().equals(there.id())))
                .isPresent();
        return "Replica " + replica.name() + " is gone: another node is at its address. "
                + (used
                        ? ""
                        : "`slotkeeper add-replica " + view.shard().id() + " --nodes " + agent
                                + "` makes that one a replica; ")
                + remove + " takes the lost one out.";
    }

    static String awaitsFirstCopy(ShardView view) {
        return "No replica of the shard has been in sync since it started; the loss of "
                + view.primary().name() + " would stop it.";
    }

    static String withoutReplica(ShardView view) {
        if (view.primary().isGone() || Evidence.isCutOff(view)) {
            return "No replica of the shard is up either.";
        }
        return "No replica of the shard is up; the loss of " + view.primary().name() + " would stop it."
                + (view.replicas().isEmpty()
                        ? " `slotkeeper add-replica " + view.shard().id() + "` gives it one."
                        : "");
    }

    private static String names(ShardView view, Predicate<NodeSight> which) {
        return view.replicas().stream().filter(which).map(NodeSight::name).collect(Collectors.joining(", "));
    }

    private static String agents(ShardView view, Predicate<NodeSight> which) {
        return view.nodes().filter(which).map(n -> "agent " + n.node().agent()).collect(Collectors.joining(", "));
    }
}

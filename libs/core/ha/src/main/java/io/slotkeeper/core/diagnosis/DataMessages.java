package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the messages about data that the operator may have to decide on. Each shows both sides, and the commands. */
public final class DataMessages {

    private DataMessages() {}

    static String primaryLacksData(ShardView view) {
        String primary = "Primary " + view.primary().name();
        if (view.data().isForeign(view.primary())) {
            return primary + " holds data that is not that of " + ShardNames.of(view.shard()) + ".";
        }
        return primary
                + (view.hasPrimaryRestarted()
                        ? " has restarted and may lack confirmed writes."
                        : " has restarted and lacks, or may lack, data that a replica still holds.");
    }

    static String fullSyncWithheld(ShardView view) {
        Predicate<ObservedNode> undecided = replica -> ShardConditions.isUndecided(view, replica);
        String replicas = FindingMessages.names(view, undecided);
        String keepReplica =
                view.anyReplica(undecided.and(replica -> !view.data().isForeign(replica)))
                        ? " To keep the data of " + replicas + ", run `slotkeeper failover "
                                + view.shard().id() + "`."
                        : "";
        return "Primary " + view.primary().name() + " and " + replicas
                + " may each hold writes that the other lacks, so full syncs are blocked." + bothSides(view, undecided)
                + keepReplica
                + " To keep the primary's data, run " + keepPrimary(view) + ".";
    }

    static String fullSyncPostponed(ShardView view) {
        return "Primary " + view.primary().name() + (view.isPrimaryUnverified() ? " has restarted" : " is new")
                + ", and full syncs to its replicas are blocked because "
                + FindingMessages.names(
                        view, replica -> !replica.isUpWithState() && ShardConditions.mayOverwrite(view, replica))
                + " may hold newer data and cannot be checked. Wait until that replica has loaded its data, or start it and its agent."
                + " To continue without it, stop it and remove it with `slotkeeper remove-replica`, or give up its data with"
                + " `slotkeeper failover " + view.shard().id() + " --force`.";
    }

    static String foreignData(ShardView view) {
        Predicate<ObservedNode> foreign = node -> ShardConditions.holdsForeignData(view, node);
        String problem = "The data on "
                + view.nodes().filter(foreign).map(ObservedNode::name).collect(Collectors.joining(", "))
                + " does not come from " + ShardNames.of(view.shard()) + " (data set "
                + view.committed().dataSet().orElseThrow().identity() + "), so it is neither served nor overwritten."
                + bothSides(view, foreign);
        if (!view.primary().isUpAs(NodeRole.PRIMARY)) {
            return problem;
        }
        return problem
                + (foreign.test(view.primary())
                        ? adviceForForeignPrimary(view)
                        : " To replace it with the primary's data, run " + keepPrimary(view) + ".");
    }

    /** Returns the operator's options, after a space, if the primary is foreign and no replica can take over. */
    public static String adviceForForeignPrimary(ShardView view) {
        return " Restart " + view.primary().name() + " with the right files, or make its data that of "
                + ShardNames.of(view.shard()) + " with " + keepPrimary(view) + ".";
    }

    static String keysAtRisk(ShardView view, ObservedNode node) {
        String agent = node.node().agent();
        return " " + agent + " may hold writes that the primary lacks, and would lose that data by becoming a replica."
                + bothSides(view, node::equals) + " To accept the loss, run " + keepPrimary(view)
                + ". Otherwise run `slotkeeper remove-replica " + agent + "` to remove the node with its keys intact.";
    }

    /** Returns a sentence, after a space, about what the primary and the matching replicas hold. */
    public static String bothSides(ShardView view, Predicate<ObservedNode> replicas) {
        return Stream.concat(Stream.of(view.primary()), view.replicas().stream().filter(replicas))
                .map(view.data()::describe)
                .collect(Collectors.joining("; ", " ", "."));
    }

    private static String keepPrimary(ShardView view) {
        return "`slotkeeper failover " + view.shard().id() + " --to "
                + view.primary().node().agent() + "`";
    }
}

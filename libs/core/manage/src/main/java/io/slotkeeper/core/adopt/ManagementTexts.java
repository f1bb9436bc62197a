package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the texts that the operator sees when a cluster or group is observed, adopted or released. The CLI breaks lines at
 * {@code "; "}.
 */
public final class ManagementTexts {
    private ManagementTexts() {}

    /** Returns the introduction to the description of a change that a dry run only plans. */
    static String dryRun(ManagementMode to) {
        return switch (to) {
            case OBSERVING -> "Slotkeeper would observe the following shards; ";
            case TAKING_OVER, IN_CHARGE -> "Slotkeeper would adopt the following shards; ";
            case HANDING_BACK -> "Slotkeeper would release the cluster. ";
        };
    }

    static String shards(List<Shard> shards) {
        return shards.stream()
                .map(shard -> shard.id() + ": slots " + shard.slots().abbreviated() + ", primary "
                        + shard.primary().address() + ", " + replicas(shard.replicas()))
                .collect(Collectors.joining("; ", "", "."));
    }

    private static String replicas(List<Node> replicas) {
        return replicas.isEmpty()
                ? "no replica"
                : replicas.stream()
                        .map(Node::address)
                        .collect(Collectors.joining(", ", replicas.size() == 1 ? "replica " : "replicas ", ""));
    }

    /** Describes the settings that a release restores on the nodes. */
    static String release(List<ObservedNode> observedNodes, ManagementState management) {
        String changes = restoredSettings(observedNodes, management);
        return "After the release, the nodes handle failovers themselves." + changes + bootGuards(observedNodes);
    }

    private static String bootGuards(List<ObservedNode> observedNodes) {
        String guarded = observedNodes.stream()
                .filter(observed -> observed.bootGuard() == BootGuard.PRESENT)
                .map(observed -> observed.node().address())
                .collect(Collectors.joining(", "));
        return guarded.isEmpty()
                ? ""
                : " Remove the boot guard from the command line of " + guarded
                        + ", if it is there: without Slotkeeper, a node that starts with it never accepts writes.";
    }

    /** Tells what priority 0 will mean after the adoption, in sentences that each begin with a space; empty without standbys. */
    public static String standbys(ClusterModel cluster, List<Shard> shards) {
        Predicate<Node> isStandby = node -> cluster.eligibility().isStandby(cluster.observed(node));
        List<String> standbys = shards.stream()
                .flatMap(Shard::nodes)
                .filter(isStandby)
                .map(Node::label)
                .toList();
        if (standbys.isEmpty()) {
            return "";
        }
        String unprotected = shards.stream()
                .filter(shard ->
                        !shard.replicas().isEmpty() && shard.replicas().stream().allMatch(isStandby))
                .map(shard -> " " + ShardNames.capitalized(shard) + " has no other replica, so it will not fail over"
                        + " automatically.")
                .collect(Collectors.joining());
        return " " + String.join(", ", standbys)
                + (standbys.size() == 1 ? " has priority 0, and is" : " have priority 0, and are")
                + " never promoted automatically." + unprotected;
    }

    /** Returns a sentence, after a space, for each set of changes that an adoption makes on the nodes. */
    public static String adoption(List<ObservedNode> nodes) {
        return describe(
                        nodes,
                        "",
                        node -> Stream.concat(
                                changesTo(node, NodeConfig.REQUIRED),
                                reported(node).describeChanges()))
                + BootGuardCheck.describeChanges(nodes);
    }

    /** Returns the same for a release. */
    public static String restoredSettings(List<ObservedNode> nodes, ManagementState management) {
        return describe(
                nodes,
                " back",
                node -> Stream.concat(
                        changesTo(node, management.originalConfig(node.id()).settings()),
                        management.ownSettings(node.id()).describeValues()));
    }

    static OwnSettings reported(ObservedNode node) {
        return node.condition().map(NodeCondition::ownSettings).orElse(OwnSettings.NONE);
    }

    private static Stream<String> changesTo(ObservedNode node, Map<String, String> wanted) {
        return node.reportedState().stream().map(state -> {
            Map<String, String> used = new TreeMap<>(wanted);
            used.keySet().removeIf(name -> state.isStandalone() && name.startsWith("cluster-"));
            return state.config().describeChangesTo(used);
        });
    }

    /** Nodes with the same changes are listed together. */
    static String describe(List<ObservedNode> nodes, String back, Function<ObservedNode, Stream<String>> changesOf) {
        Map<String, List<String>> addresses = new TreeMap<>();
        for (ObservedNode node : nodes) {
            String changes =
                    changesOf.apply(node).filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
            if (!changes.isEmpty()) {
                addresses
                        .computeIfAbsent(changes, any -> new ArrayList<>())
                        .add(node.node().address());
            }
        }
        return addresses.entrySet().stream()
                .map(entry -> " " + String.join(", ", entry.getValue())
                        + (entry.getValue().size() == 1 ? " gets" : " get") + back + " " + entry.getKey() + ".")
                .collect(Collectors.joining());
    }
}

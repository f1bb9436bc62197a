package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.raftlog.ManagementState;
import io.slotkeeper.core.raftlog.SettingsReplaced;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what Slotkeeper changes in the nodes' settings, and saves the operator's values in the Raft log. */
public final class SettingChanges {
    private SettingChanges() {}

    /** Commits the values that the agents of a managed shard report, unless the log has them. */
    public static void record(LoopContext context, Shard shard) {
        if (shard.state() != ShardState.ACTIVE) {
            return;
        }
        List<ObservedNode> nodes = context.view(shard)
                .nodes()
                .filter(node -> {
                    OwnSettings saved = context.management().ownSettings(node.id());
                    return !saved.with(reported(node)).equals(saved);
                })
                .toList();
        if (!nodes.isEmpty()) {
            SortedMap<NodeId, OwnSettings> values = new TreeMap<>();
            nodes.forEach(node -> values.put(node.id(), reported(node)));
            String text = "Slotkeeper replaces settings until `slotkeeper release`."
                    + describe(nodes, "", node -> reported(node).describeChanges());
            context.propose(
                    new SettingsReplaced(shard.id(), values, text, context.now().epochMillis()));
        }
    }

    /** Returns a sentence, after a space, for each set of changes that an adoption makes. */
    public static String ofAdoption(List<ObservedNode> nodes) {
        return describe(
                nodes,
                "",
                node -> Stream.concat(
                        changesTo(node, NodeConfig.REQUIRED), reported(node).describeChanges()));
    }

    /** Returns the same for a release. */
    public static String ofRelease(List<ObservedNode> nodes, ManagementState management) {
        return describe(
                nodes,
                " back",
                node -> Stream.concat(
                        changesTo(node, management.originalConfig(node.id()).settings()),
                        management.ownSettings(node.id()).describeValues()));
    }

    private static OwnSettings reported(ObservedNode node) {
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
    private static String describe(
            List<ObservedNode> nodes, String back, Function<ObservedNode, Stream<String>> changesOf) {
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

package io.slotkeeper.core.declare;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** A node's reply to {@link AgentCommand.ReadLocalConfig}: its users, settings and memory use. Agents of 0.2 send no stats. */
record NodeInventory(NodeLocalConfig config, Map<String, Long> stats) {
    private static final long TIMEOUT_MILLIS = 3000;

    /** Queries the nodes in parallel. Nodes that do not answer are missing from the result. */
    static void collect(LoopContext context, Collection<Node> nodes, Consumer<Map<NodeId, NodeInventory>> callback) {
        Map<NodeId, NodeInventory> answers = new LinkedHashMap<>();
        if (nodes.isEmpty()) {
            callback.accept(answers);
        }
        int[] pending = {nodes.size()};
        for (Node node : nodes) {
            context.ask(node, new AgentCommand.ReadLocalConfig(), TIMEOUT_MILLIS, outcome -> {
                if (outcome.done()) {
                    answers.put(node.id(), new NodeInventory(NodeLocalConfig.ofText(outcome.text()), outcome.stats()));
                }
                if (--pending[0] == 0) {
                    callback.accept(answers);
                }
            });
        }
    }

    /** Returns the value of one of {@link NodeLocalConfig#COMMON_SETTING_DEFAULTS}. */
    String setting(String name) {
        return config.values().getOrDefault(Declared.SETTING + name, NodeLocalConfig.COMMON_SETTING_DEFAULTS.get(name));
    }

    /** Returns the rules of a user, whose name includes the kind prefix; empty if the node does not have the user. */
    String user(String name) {
        return config.values().getOrDefault(name, "");
    }

    /** Returns false if the node refused {@code ACL LIST}, so that its users are unknown. */
    boolean listsUsers() {
        return stats.getOrDefault(AgentCommand.ReadLocalConfig.USERS_LISTED, 1L) == 1;
    }

    OptionalLong usedMemory() {
        Long bytes = stats.get(AgentCommand.ReadLocalConfig.USED_MEMORY);
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }
}

package io.slotkeeper.core.declare;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Belongings;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.Order;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** A node's reply to {@link Order.Disclose}: its users, settings and memory use. Agents of 0.2 send no stats. */
record NodeInventory(Belongings belongings, Map<String, Long> figures) {
    private static final long TIMEOUT_MILLIS = 3000;

    /** Queries the nodes in parallel. Nodes that do not answer are missing from the result. */
    static void collect(LoopContext context, Collection<Node> nodes, Consumer<Map<NodeId, NodeInventory>> then) {
        Map<NodeId, NodeInventory> answers = new LinkedHashMap<>();
        if (nodes.isEmpty()) {
            then.accept(answers);
        }
        int[] pending = {nodes.size()};
        for (Node node : nodes) {
            context.send(node, "", 0, new Order.Disclose(), Long.MAX_VALUE, TIMEOUT_MILLIS, outcome -> {
                if (outcome.done()) {
                    answers.put(node.id(), new NodeInventory(Belongings.ofText(outcome.text()), outcome.figures()));
                }
                if (--pending[0] == 0) {
                    then.accept(answers);
                }
            });
        }
    }

    /** Returns the value of one of {@link Belongings#USUAL_SETTINGS}. */
    String setting(String name) {
        return belongings.values().getOrDefault(Declared.SETTING + name, Belongings.USUAL_SETTINGS.get(name));
    }

    /** Returns the rules of a user, whose name includes the kind prefix; empty if the node does not have the user. */
    String user(String name) {
        return belongings.values().getOrDefault(name, "");
    }

    /** Returns false if the node refused {@code ACL LIST}, so that its users are unknown. */
    boolean listsUsers() {
        return figures.getOrDefault(Order.Disclose.USERS_LISTED, 1L) == 1;
    }

    /** Returns whether the agent can decode {@link Order.CheckUser}. */
    boolean checksUsers() {
        return figures.containsKey(Order.Disclose.USERS_LISTED);
    }

    OptionalLong usedMemory() {
        Long bytes = figures.get(Order.Disclose.USED_MEMORY);
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }
}

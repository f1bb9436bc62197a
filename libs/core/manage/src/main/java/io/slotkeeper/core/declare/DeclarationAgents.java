package io.slotkeeper.core.declare;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends the managed users, settings and functions to agents. Tracks which agents support them, and when each agent was
 * last updated.
 */
final class DeclarationAgents {
    static final long TIMEOUT_MILLIS = 3000;

    /** Agents report their node's condition once a second, so a change has shown up after this time. */
    static final long RETRY_MILLIS = 4000;

    private final LoopContext context;
    private final Map<NodeId, Long> handledNanos = new HashMap<>();
    private final Map<String, Declared> byGroup = new HashMap<>();
    private long revisionOfGroups;

    DeclarationAgents(LoopContext context) {
        this.context = context;
    }

    /**
     * Returns the nodes that get the managed configuration. A server without cluster mode gets it only as a member of a
     * managed group, because it may otherwise be in use without Slotkeeper.
     */
    List<Node> managed() {
        return context.state().nodes().values().stream()
                .filter(node -> !node.isStandalone()
                        || context.state()
                                .map()
                                .shardOf(node.id())
                                .filter(group -> group.state().isManaged())
                                .isPresent())
                .toList();
    }

    /** Returns the nodes that an entry applies to: those of its group, or else all that do not override it. */
    List<Node> managed(String name) {
        Optional<String> group = Declared.groupOf(name);
        return managed().stream()
                .filter(node -> group.isPresent()
                        ? groupOf(node).equals(group)
                        : groupOf(node)
                                .flatMap(own -> declared().value(Declared.inGroup(own, name)))
                                .isEmpty())
                .toList();
    }

    Optional<String> groupOf(Node node) {
        return context.state()
                .map()
                .shardOf(node.id())
                .filter(Shard::isStandalone)
                .map(Shard::id);
    }

    private Declared declared() {
        return context.state().declared();
    }

    /** Returns the committed entries that apply to a group; to all nodes if it is empty. */
    Declared declared(Optional<String> group) {
        if (revisionOfGroups != declared().revision()) {
            revisionOfGroups = declared().revision();
            byGroup.clear();
        }
        return group.map(name -> byGroup.computeIfAbsent(name, declared()::ofGroup))
                .orElseGet(this::declared);
    }

    List<Node> up(String name) {
        return managed(name).stream()
                .filter(node -> context.observed(node).isUp())
                .toList();
    }

    Optional<NodeCondition> conditionOf(Node node) {
        ObservedNode observed = context.observed(node);
        return observed.isUp() ? observed.condition() : Optional.empty();
    }

    /** Returns whether the agent has reported which revision of the managed configuration its node has. */
    boolean supportsDeclarations(Node node) {
        return conditionOf(node)
                .filter(condition -> condition.declaredRevision().isPresent())
                .isPresent();
    }

    /** Sends those of the entries that apply to the node. */
    void send(Node node, Declared all, boolean trial, Consumer<CommandOutcome> callback) {
        Declared declared = groupOf(node).map(all::ofGroup).orElse(all);
        markHandled(node);
        context.ask(node, new AgentCommand.Declare(declared, trial), TIMEOUT_MILLIS, callback);
    }

    void markHandled(Node node) {
        handledNanos.put(node.id(), context.now().nanos());
    }

    /** Returns whether the node's reported condition may still predate its last update. */
    boolean wasJustHandled(Node node) {
        Long nanos = handledNanos.get(node.id());
        return nanos != null && context.now().millisSince(nanos) < RETRY_MILLIS;
    }
}

package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the records that change the management mode, and reads the state that they are based on. */
final class ModeChanges {
    private final LoopContext context;

    ModeChanges(LoopContext context) {
        this.context = context;
    }

    ManagementMode mode() {
        return context.management().mode();
    }

    /** Returns whether the slot map has no shards yet. */
    boolean isEmpty() {
        return context.state().map().shards().isEmpty();
    }

    /** Returns the shards, or an empty list if they equal those in the slot map. */
    List<Shard> changed(List<Shard> shards) {
        return shards.equals(List.copyOf(context.state().map().shards())) ? List.of() : shards;
    }

    ManagementModeChanged record(ManagementMode to, List<Shard> shards, String code, String text) {
        SortedMap<NodeId, NodeConfig> former = new TreeMap<>();
        if (to == ManagementMode.TAKING_OVER && mode() == ManagementMode.HANDING_BACK) {
            former.putAll(context.management().originalConfig());
        } else if (to == ManagementMode.TAKING_OVER) {
            observedNodes()
                    .forEach(s -> s.reportedState()
                            .ifPresent(nodeState ->
                                    former.put(s.id(), nodeState.config().restoredOnRelease())));
        }
        return new ManagementModeChanged(
                context.state().map().version(),
                mode(),
                to,
                shards,
                former,
                new ManagementModeChanged.Reason(code, text),
                context.now().epochMillis());
    }

    List<ObservedNode> observedNodes() {
        return context.state().nodes().values().stream().map(context::observed).toList();
    }

    List<Node> nodesOfMap() {
        return context.state().map().shards().stream().flatMap(Shard::nodes).toList();
    }
}

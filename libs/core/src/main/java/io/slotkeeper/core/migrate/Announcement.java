package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Announces the new owner of a slot batch to all nodes other than the source and the target, one node at a time.
 *
 * <p>A primary is given the new owner with {@code CLUSTER SETSLOT}. A replica waits until it has learned the owner
 * through gossip. As a result, no node ever claims a slot that its shard has handed over. Nodes that are down learn the
 * owner when they come back.
 */
final class Announcement {
    private final WindowRun<?> run;
    private final Set<NodeId> told = new HashSet<>();
    /** Whether the last node that was notified did not accept the new owner. */
    private boolean unheard;

    Announcement(WindowRun<?> run) {
        this.run = run;
    }

    void restart() {
        told.clear();
        unheard = false;
    }

    /** Sends the next command if one can be sent. Returns true once all nodes that are up know the new owner. */
    boolean isHeard(Shard owner) {
        MigrationPort port = run.port;
        if (run.isUnproven(owner)) {
            // Wait until the owner's data is verified. Once notified, a former primary would have different slots
            // than its successor, and could no longer become its replica without deleting its keys.
            return false;
        }
        if (unheard && !port.isChanging(owner.id())) {
            // A replica keeps its own primary as the owner while that primary has the higher config epoch.
            run.order(
                    owner.primary(),
                    owner.id(),
                    new Order.BumpEpoch(0),
                    WindowRun.DECISIVE_MILLIS,
                    raised -> unheard = false);
            return false;
        }
        for (Shard other : port.state().map().shards()) {
            if (WindowRun.isLost(other) || other.state() == ShardState.FORMING) {
                // A lost or forming shard claims no slots and does not accept these commands.
                continue;
            }
            for (Node node : other.nodes().toList()) {
                boolean atAnEnd = node.id().equals(run.source) || node.id().equals(run.target);
                if (!atAnEnd && !told.contains(node.id()) && port.isUp(node)) {
                    if (!port.isChanging(other.id())) {
                        tell(node, other.id());
                    }
                    return false;
                }
            }
        }
        return true;
    }

    private void tell(Node node, String shard) {
        SlotMark mark = new SlotMark(SlotMark.Kind.NODE, run.window().move().slots(), run.target);
        run.order(node, shard, new SlotOrder.SetSlots(List.of(mark)), WindowRun.ORDER_MILLIS, result -> {
            if (result.done()) {
                told.add(node.id());
            }
            unheard = !result.done();
        });
    }
}

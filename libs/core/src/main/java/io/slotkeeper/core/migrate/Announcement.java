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
 * Tells the nodes that are at neither end of a window who owns its slots now, one at a time. Primaries are told, replicas wait until they have
 * heard it, so that none of them ever claims a slot that its shard gave away. Nodes that are down hear it when they come back.
 */
final class Announcement {
    private final WindowRun<?> run;
    private final Set<NodeId> told = new HashSet<>();
    /** The last node that was told has not believed it. */
    private boolean unheard;

    Announcement(WindowRun<?> run) {
        this.run = run;
    }

    void restart() {
        told.clear();
        unheard = false;
    }

    /** Whether all have heard it; if not, the next order goes out as soon as it can. */
    boolean isHeard(Shard owner) {
        MigrationPort port = run.port;
        if (run.isUnproven(owner)) {
            // A former primary that is told has other slots than this one from then on, and cannot follow it with its
            // keys.
            return false;
        }
        if (unheard && !port.isChanging(owner.id())) {
            // A replica believes its own primary as long as that one has the higher config epoch.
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
                // It claims nothing, and takes no orders of this kind.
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

package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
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
final class OwnerAnnouncement {
    private final AbstractMigrationEngine<?> engine;
    private final Set<NodeId> notified = new HashSet<>();
    /** Whether the last node that was notified did not accept the new owner. */
    private boolean lastRejected;

    OwnerAnnouncement(AbstractMigrationEngine<?> engine) {
        this.engine = engine;
    }

    void restart() {
        notified.clear();
        lastRejected = false;
    }

    /** Sends the next command if one can be sent. Returns true once all nodes that are up know the new owner. */
    boolean advance(Shard owner) {
        MigrationPort port = engine.port;
        if (engine.waitIfUnverified(owner)) {
            // Wait until the owner's data is verified. Once notified, a former primary would have different slots
            // than its successor, and could no longer become its replica without deleting its keys.
            return false;
        }
        if (lastRejected && !port.isChangingPrimary(owner.id())) {
            // A replica keeps its own primary as the owner while that primary has the higher config epoch.
            engine.sendCommand(
                    owner.primary(),
                    owner.id(),
                    new AgentCommand.BumpEpoch(0),
                    AbstractMigrationEngine.EPOCH_BUMP_TIMEOUT_MILLIS,
                    raised -> lastRejected = false);
            return false;
        }
        for (Shard other : port.state().map().shards()) {
            if (AbstractMigrationEngine.isLost(other) || other.state() == ShardState.FORMING) {
                // A lost or forming shard claims no slots and does not accept these commands.
                continue;
            }
            for (Node node : other.nodes().toList()) {
                boolean sourceOrTarget =
                        node.id().equals(engine.source) || node.id().equals(engine.target);
                if (!sourceOrTarget && !notified.contains(node.id()) && port.isUp(node)) {
                    if (!port.isChangingPrimary(other.id())) {
                        notifyNode(node, other.id());
                    }
                    return false;
                }
            }
        }
        return true;
    }

    private void notifyNode(Node node, String shard) {
        SlotStateChange stateChange = new SlotStateChange(
                SlotStateChange.Kind.NODE, engine.batch().move().slots(), engine.target);
        engine.sendCommand(
                node,
                shard,
                new SlotCommand.SetSlots(List.of(stateChange)),
                AbstractMigrationEngine.COMMAND_TIMEOUT_MILLIS,
                result -> {
                    if (result.done()) {
                        notified.add(node.id());
                    }
                    lastRejected = !result.done();
                });
    }
}

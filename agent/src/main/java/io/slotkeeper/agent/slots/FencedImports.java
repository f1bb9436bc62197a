package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.slot.SlotSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the marks of imported slots from a primary of Valkey that stays fenced. It may be cut off and replaced, and the slots may move meanwhile.
 * Back again it would take them with the highest config epoch, and its successor would delete their keys. A move that goes on marks them
 * anew. All on the agent's event loop.
 */
public final class FencedImports {
    private static final Logger LOG = LoggerFactory.getLogger(FencedImports.class);

    /** Longer than a lease is late on a busy machine; well below the node timeout, after which a forgotten node introduces itself. */
    private static final long PATIENCE_NANOS = 3_000_000_000L;

    private final WatchedNode node;
    private long waitingSince = System.nanoTime();

    public FencedImports(WatchedNode node) {
        this.node = node;
    }

    /** The node's state may have changed; comes with every probe. */
    public void stateRead(NodeState state) {
        long now = System.nanoTime();
        if (state.view().filter(FencedImports::mayBeReplaced).isEmpty()) {
            waitingSince = now;
        } else if (now - waitingSince >= PATIENCE_NANOS) {
            waitingSince = now;
            node.clusterNodes()
                    .map(ClusterNodesReply::importedFromOwners)
                    .filter(slots -> !slots.isEmpty())
                    .ifPresent(this::unmark);
        }
    }

    private static boolean mayBeReplaced(NodeView view) {
        return view.fenced() && view.role() == NodeRole.PRIMARY && view.mayBeValkey();
    }

    /** {@code SETSLOT … STABLE} would wait for replicas that are out of reach. Gossip gives the slots their owner back. */
    private void unmark(SlotSet slots) {
        LOG.info("The node stays fenced, so it is told to stop importing slots {}", slots);
        node.runAndRead(SlotCommands.unassign(slots))
                .onFailure(e -> LOG.debug("The marks may be left; it is tried again", e));
    }
}

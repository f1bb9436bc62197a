package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.migrate.ImportExpiry;
import io.slotkeeper.core.slot.SlotSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the marks of imported slots from the node when they {@linkplain ImportExpiry expire}. A move that goes on marks them anew. All on the agent's event loop. */
public final class FencedImports {
    private static final Logger LOG = LoggerFactory.getLogger(FencedImports.class);

    private final WatchedNode node;
    private final ImportExpiry expiry = new ImportExpiry(System.nanoTime());

    public FencedImports(WatchedNode node) {
        this.node = node;
    }

    /** The node's state may have changed; comes with every probe. */
    public void stateRead(NodeState state) {
        if (expiry.isDue(state.view(), System.nanoTime())) {
            node.clusterNodes()
                    .map(ClusterNodesReply::importedFromOwners)
                    .filter(slots -> !slots.isEmpty())
                    .ifPresent(this::unmark);
        }
    }

    /** {@code SETSLOT … STABLE} would wait for replicas that are out of reach. Gossip gives the slots their owner back. */
    private void unmark(SlotSet slots) {
        LOG.info("The node stays fenced, so it is told to stop importing slots {}", slots);
        node.runAndRead(SlotCommands.unassign(slots))
                .onFailure(e -> LOG.debug("The marks may be left; it is tried again", e));
    }
}

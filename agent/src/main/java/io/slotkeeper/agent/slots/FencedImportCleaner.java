package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.migrate.ImportExpiry;
import io.slotkeeper.core.slot.SlotSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clears the IMPORTING state of a fenced node's slots when that state {@linkplain ImportExpiry expires}. A migration
 * that is still running sets the state again. Runs on the agent's event loop.
 */
public final class FencedImportCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(FencedImportCleaner.class);

    private final WatchedNode node;
    private final ImportExpiry expiry = new ImportExpiry(System.nanoTime());

    public FencedImportCleaner(WatchedNode node) {
        this.node = node;
    }

    /** Checks for expired imports. Called after every probe of the node. */
    public void onNodeState(NodeState state) {
        if (expiry.pollDue(state.nodeState(), System.nanoTime())) {
            node.clusterNodes()
                    .map(ClusterNodesReply::importedFromOwners)
                    .filter(slots -> !slots.isEmpty())
                    .ifPresent(this::clearImportingState);
        }
    }

    /**
     * Uses {@code DELSLOTS}, because {@code SETSLOT … STABLE} would wait for unreachable replicas. Gossip restores the
     * owner of the slots.
     */
    private void clearImportingState(SlotSet slots) {
        LOG.info("The node is still fenced; clearing the IMPORTING state of slots {}", slots);
        node.runAndRefresh(SlotRequests.unassign(slots))
                .onFailure(e -> LOG.debug("Could not clear the IMPORTING state; will retry", e));
    }
}

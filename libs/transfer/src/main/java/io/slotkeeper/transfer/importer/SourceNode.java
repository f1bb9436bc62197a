package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.node.ShardNode;

/**
 * A source server that accepts writes.
 *
 * @param slots the slots that it owns; all slots if it is standalone
 * @param clustered whether it runs in cluster mode
 */
record SourceNode(ShardNode address, SlotSet slots, boolean clustered) {}

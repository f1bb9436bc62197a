package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.node.ShardNode;

/**
 * A server of the source that takes writes.
 *
 * @param slots those that it owns; all when it is in no cluster
 * @param clustered whether it is in one
 */
record SourceNode(ShardNode address, SlotSet slots, boolean clustered) {}

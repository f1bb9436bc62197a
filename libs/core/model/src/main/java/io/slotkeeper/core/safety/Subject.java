package io.slotkeeper.core.safety;

/**
 * What a {@link Permit} is about. A permit is void once the server has restarted or the shard has another epoch.
 *
 * @param node the node ID
 * @param process the run ID of the server process; empty if its agent has reported none
 * @param epoch the shard epoch in the slot map; 0 for a node that is in no shard, and for an agent's own decision
 */
public record Subject(String node, String process, long epoch) {}

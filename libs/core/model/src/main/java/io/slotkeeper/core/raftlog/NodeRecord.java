package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The records that register nodes, and tell clients how to reach them. */
public sealed interface NodeRecord extends SlotMapRecord {

    /**
     * Registers a node that an agent reports for the first time, or updates its address, zone or agent name.
     *
     * @param node the current details of the node
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record NodeRegistered(Node node, long atMillis) implements NodeRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            if (node.equals(state.nodes().get(node.id()))) {
                return ApplyOutcome.unpublished(state);
            }
            String code = code(state.nodes().get(node.id()));
            String text =
                    "Agent " + node.agent() + " registered node " + node.id().abbreviated() + " at " + node.address()
                            + (node.zone().isEmpty() ? "." : " in zone " + node.zone() + ".");
            ClusterState registered = state.withNode(node);
            return state.map()
                    .shardOf(node.id())
                    .map(shard -> ApplyOutcome.published(registered, code, List.of(shard.withNode(node))))
                    .orElse(ApplyOutcome.unpublished(registered))
                    .withHistory(atMillis, "", type(), code, text, Map.of());
        }

        private String code(Node before) {
            if (before == null) {
                return "NODE_REGISTERED";
            }
            return before.address().equals(node.address()) ? "NODE_CHANGED" : "ADDRESS_CHANGED";
        }
    }

    /**
     * Unregisters a node that is in no shard and is down. The node registers again if it comes back.
     *
     * @param node the node id
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record NodeDropped(NodeId node, long atMillis) implements NodeRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Node dropped = state.nodes().get(node);
            if (dropped == null) {
                return ApplyOutcome.unpublished(state);
            }
            require(!state.isMember(node), RejectReason.WRONG_STATE, "node " + node + " is in a shard");
            String text = "Node " + node.abbreviated() + " of agent " + dropped.agent()
                    + " is in no shard and is down, so it was unregistered.";
            ClusterState next = state.withoutNode(node);
            if (next.nodeOfAgent(dropped.agent()).isEmpty()) {
                next = next.withExternalAddresses(SortedMaps.without(state.map().externalAddresses(), dropped.agent()));
            }
            return ApplyOutcome.unpublished(next.withHistory(atMillis, "", type(), "NODE_DROPPED", text, Map.of()));
        }
    }

    /**
     * Marks a node as removed. A removed node gets a new ID if its files could not be emptied, and must not pass for an unused spare.
     *
     * @param node the new ID
     */
    record NodeRetired(NodeId node) implements NodeRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            require(!state.isMember(node), RejectReason.WRONG_STATE, "node " + node + " is in a shard");
            return ApplyOutcome.unpublished(
                    state.withMembership(state.membership().retire(List.of(node))));
        }
    }

    /**
     * Changes the external address of a node, which clients outside the cluster's network use. The address belongs to the
     * agent, so it is kept when the agent's node gets a new id.
     *
     * @param agent the stable name of the agent
     * @param address the external address; absent if the node no longer has one
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ExternalAddressChanged(String agent, Optional<Address> address, long atMillis) implements NodeRecord {
        private static final String CODE = "OUTSIDE_ADDRESS_CHANGED";

        @Override
        public ApplyOutcome change(ClusterState state) {
            SortedMap<String, Address> outside = new TreeMap<>(state.map().externalAddresses());
            outside.remove(agent);
            address.ifPresent(known -> outside.put(agent, known));
            if (outside.equals(state.map().externalAddresses())) {
                return ApplyOutcome.unpublished(state);
            }
            String text = "External clients reach the node of agent " + agent
                    + address.map(known -> " at " + known + ".").orElse(" at its own address.");
            ClusterState updated = state.withExternalAddresses(outside);
            List<Shard> shards = state.map().shards().stream()
                    .filter(shard -> shard.nodes().map(Node::agent).anyMatch(agent::equals))
                    .toList();
            return shards.isEmpty()
                    ? ApplyOutcome.unpublished(updated).withHistory(atMillis, "", type(), CODE, text, Map.of())
                    : ApplyOutcome.published(updated, CODE, shards)
                            .withHistory(atMillis, shards.getFirst().id(), type(), CODE, text, Map.of());
        }
    }

    /**
     * Changes which nodes of a shard the slot map lists as down. The list is advice for clients; no decision of the leader
     * depends on it. The record adds no history event, because the findings already report these nodes.
     *
     * @param shard the id of the shard
     * @param down all nodes of the shard that are down
     */
    record DownNodesChanged(String shard, List<NodeId> down) implements NodeRecord {
        public DownNodesChanged {
            down = List.copyOf(down);
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            Optional<Shard> changed = state.map().shard(shard);
            if (changed.isEmpty()) {
                return ApplyOutcome.unpublished(state);
            }
            SortedSet<NodeId> before = state.map().downNodes();
            SortedSet<NodeId> after = new TreeSet<>(before);
            for (NodeId member : changed.get().nodes().map(Node::id).toList()) {
                if (down.contains(member)) {
                    after.add(member);
                } else {
                    after.remove(member);
                }
            }
            if (after.equals(before)) {
                return ApplyOutcome.unpublished(state);
            }
            String cause = before.containsAll(after) ? "NODE_UP" : "NODE_DOWN";
            return ApplyOutcome.published(state.withDownNodes(after), cause, List.of(changed.get()));
        }
    }

    /**
     * Adds a node to the {@link ClusterState#sentinelTargets()}, or removes it. The record adds no history event.
     *
     * <p>A primary is never removed. It may have been promoted again since the removal was proposed, and a coordinator does
     * not report lookups of a node that is still listed.
     *
     * @param node the node
     * @param targeted true if a Sentinel client was directed to the node; false if its clients have been disconnected
     */
    record SentinelTargetChanged(NodeId node, boolean targeted) implements NodeRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Set<NodeId> targets = new TreeSet<>(state.sentinelTargets());
            if (targeted) {
                targets.add(node);
            } else if (!state.isPrimary(node)) {
                targets.remove(node);
            }
            return ApplyOutcome.unpublished(state.withSentinelTargets(targets));
        }
    }
}

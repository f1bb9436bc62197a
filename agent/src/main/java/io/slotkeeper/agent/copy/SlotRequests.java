package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Builds the {@code CLUSTER} requests that act on individual slots. */
public final class SlotRequests {
    /** The maximum number of slots in one request. */
    private static final int MAX_SLOTS_PER_REQUEST = 1_024;

    public static final RedisRequest CLUSTER_NODES = RedisRequest.of("CLUSTER", "NODES");
    public static final RedisRequest CLUSTER_INFO = RedisRequest.of("CLUSTER", "INFO");
    public static final RedisRequest BUMP_EPOCH = RedisRequest.of("CLUSTER", "BUMPEPOCH");
    private static final Pattern EPOCH_REPLY = Pattern.compile("(?:BUMPED|STILL) ([0-9]{1,18})");

    private SlotRequests() {}

    /** Returns the requests that put one slot into the given state. */
    public static List<RedisRequest> set(SlotStateChange.Kind kind, int slot, NodeId node) {
        return switch (kind) {
            // A node that imports a slot does not learn of the owner's successor by gossip, so set the owner first.
            case IMPORTING -> List.of(setOwner(slot, node), setMigrationState(kind, slot, node));
            case MIGRATING -> List.of(setMigrationState(kind, slot, node));
            case NODE -> List.of(setOwner(slot, node));
            case STABLE -> List.of(setStable(slot));
        };
    }

    /** Returns the request that sets a slot to IMPORTING or MIGRATING. */
    public static RedisRequest setMigrationState(SlotStateChange.Kind state, int slot, NodeId peer) {
        return slotRequest("SETSLOT", slot).arg(state.name()).arg(peer.hex());
    }

    public static RedisRequest setOwner(int slot, NodeId owner) {
        return slotRequest("SETSLOT", slot).arg("NODE").arg(owner.hex());
    }

    /** Returns the request that clears the IMPORTING or MIGRATING state of a slot. */
    public static RedisRequest setStable(int slot) {
        return slotRequest("SETSLOT", slot).arg("STABLE");
    }

    /** Returns the request that unassigns a slot on this node only. The slot's keys stay. */
    public static RedisRequest disown(int slot) {
        return slotRequest("DELSLOTS", slot);
    }

    /**
     * Returns the requests that make a node announce its slots immediately to all nodes that it knows. A {@code CLUSTER
     * MEET} handshake carries the sender's slots.
     */
    public static List<RedisRequest> meetAll(ClusterNodesReply nodes, NodeId sender) {
        return otherNodes(nodes, sender).stream().map(SlotRequests::meet).toList();
    }

    /** Returns all nodes with a usable address, except the given one. */
    public static List<ClusterNodeLine> otherNodes(ClusterNodesReply nodes, NodeId self) {
        return nodes.lines().stream()
                .filter(line ->
                        !line.id().equals(self) && line.known() && !line.host().isEmpty())
                .toList();
    }

    public static RedisRequest meet(ClusterNodeLine line) {
        return meet(line.host(), line.port(), line.busPort());
    }

    public static RedisRequest meet(Endpoint peer) {
        return meet(peer.host(), peer.port(), peer.busPort());
    }

    private static RedisRequest meet(String host, int port, int busPort) {
        return RedisRequest.of("CLUSTER", "MEET", host).arg(port).arg(busPort);
    }

    public static RedisRequest forget(NodeId node) {
        return RedisRequest.of("CLUSTER", "FORGET", node.hex());
    }

    private static RedisRequest slotRequest(String subcommand, int slot) {
        return RedisRequest.of("CLUSTER").arg(subcommand).arg(slot);
    }

    /** Returns one {@code COUNTKEYSINSLOT} request for each slot, in ascending slot order. */
    public static List<RedisRequest> count(SlotSet slots) {
        return slots.stream().mapToObj(SlotRequests::count).toList();
    }

    public static RedisRequest count(int slot) {
        return slotRequest("COUNTKEYSINSLOT", slot);
    }

    /**
     * Returns requests for a {@code CLUSTER} subcommand that takes a list of slots, split so that no request is very
     * long.
     */
    public static List<RedisRequest> chunked(String subcommand, SlotSet slots) {
        if (slots.isEmpty()) {
            return List.of();
        }
        int[] all = slots.stream().toArray();
        List<RedisRequest> requests = new ArrayList<>();
        for (int from = 0; from < all.length; from += MAX_SLOTS_PER_REQUEST) {
            requests.add(withSlots(
                    subcommand, Arrays.stream(all, from, Math.min(all.length, from + MAX_SLOTS_PER_REQUEST))));
        }
        return requests;
    }

    static RedisRequest withSlots(String subcommand, IntStream slots) {
        RedisRequest request = RedisRequest.of("CLUSTER", subcommand);
        slots.forEach(request::arg);
        return request;
    }

    /**
     * Returns the request that unassigns slots on this node only and ends their import. Their keys stay. A single
     * command is used so that the change is atomic: a successor that loses all its slots to a claim becomes a replica
     * and keeps its keys, but a successor that loses only some slots deletes their keys.
     */
    public static List<RedisRequest> unassign(SlotSet slots) {
        // Avoid a transaction, which Redis 7.0 refuses when it is out of memory.
        return slots.isEmpty() ? List.of() : List.of(withSlots("DELSLOTS", slots.stream()));
    }

    /** Returns the request that lists up to {@code count} keys of a slot. */
    public static RedisRequest listKeys(int slot, int count) {
        return slotRequest("GETKEYSINSLOT", slot).arg(count);
    }

    /** Returns the config epoch from the reply to {@link #BUMP_EPOCH}: {@code BUMPED 7}, or {@code STILL 6} if no known node has a higher one. */
    public static OptionalLong epochIn(String text) {
        Matcher answer = EPOCH_REPLY.matcher(text);
        return answer.matches() ? OptionalLong.of(Long.parseLong(answer.group(1))) : OptionalLong.empty();
    }

    /** Reads the node's view of its cluster. */
    public static Future<ClusterNodesReply> readNodes(NodeCommands node) {
        return node.run(CLUSTER_NODES).map(reply -> ClusterNodesReply.parse(reply.text()));
    }
}

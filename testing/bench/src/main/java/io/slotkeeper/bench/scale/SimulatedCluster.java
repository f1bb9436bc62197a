package io.slotkeeper.bench.scale;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.plan.SlotSplit;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Simulates the states that the nodes of a running cluster would report. Shard n consists of the nodes {@code 2n} and
 * {@code 2n + 1}. All nodes notice a crash or promotion at once, so each such event changes every agent's next report.
 * Confined to one event loop.
 */
final class SimulatedCluster {

    private static final NodeConfig CONFIG = NodeConfig.of(NodeConfig.REQUIRED);
    private static final long KEYS = 100_000;

    private final List<NodeId> ids;
    private final List<SimulatedShard> shards = new ArrayList<>();
    private final int[] starts;
    private final Set<NodeId> dead = new HashSet<>();
    private TopologyAnomalies anomalies = TopologyAnomalies.NONE;
    private long highestEpoch;
    private long digest;

    private record SimulatedShard(SlotSet slots, int primary, long epoch, String history) {}

    SimulatedCluster(int shardCount) {
        ids = IntStream.range(0, 2 * shardCount)
                .mapToObj(node -> new NodeId(hex(node + 1L)))
                .toList();
        starts = new int[ids.size()];
        for (SlotRange range : SlotSplit.even(shardCount)) {
            shards.add(ledBy(2 * shards.size(), SlotSet.of(range)));
        }
        shards.forEach(shard -> digest += digestOf(shard));
    }

    private SimulatedShard ledBy(int primary, SlotSet slots) {
        highestEpoch++;
        return new SimulatedShard(slots, primary, highestEpoch, hex(highestEpoch));
    }

    private long digestOf(SimulatedShard shard) {
        return ViewDigest.of(Map.of(ids.get(shard.primary), shard.slots));
    }

    private static String hex(long number) {
        return HexFormat.of().toHexDigits((int) number).repeat(5);
    }

    int size() {
        return ids.size();
    }

    int primaryOf(int shard) {
        return shards.get(shard).primary;
    }

    boolean isUp(int node) {
        return !dead.contains(ids.get(node));
    }

    void crash(int node) {
        dead.add(ids.get(node));
        anomalies = new TopologyAnomalies(List.of(), List.copyOf(dead));
    }

    /** Brings all crashed nodes back, in sync. */
    void heal() {
        dead.forEach(node -> starts[ids.indexOf(node)]++);
        dead.clear();
        anomalies = TopologyAnomalies.NONE;
    }

    /** Promotes a node, and returns whether it was a replica. */
    boolean promote(int node) {
        SimulatedShard before = shards.get(node / 2);
        if (before.primary != node) {
            shards.set(node / 2, ledBy(node, before.slots));
            digest += digestOf(shards.get(node / 2)) - digestOf(before);
        }
        return before.primary != node;
    }

    /**
     * Returns the state that a node reports.
     *
     * @param offset the replication offset of every shard
     */
    ReportedNodeState nodeState(int node, long offset) {
        SimulatedShard shard = shards.get(node / 2);
        boolean primary = shard.primary == node;
        return new ReportedNodeState(
                ids.get(node),
                hex((long) starts[node] * size() + node),
                "7.0.15",
                primary ? NodeRole.PRIMARY : NodeRole.REPLICA,
                primary ? Optional.empty() : Optional.of(ids.get(shard.primary)),
                shard.history,
                offset,
                !primary && isUp(shard.primary),
                !primary,
                KEYS,
                shard.epoch,
                primary ? shard.slots : SlotSet.empty(),
                digest,
                size(),
                anomalies,
                true,
                false,
                false,
                true,
                CONFIG,
                ReplicaRequirement.NONE,
                ResumePoint.UNKNOWN);
    }
}

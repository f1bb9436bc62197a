package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Detects that the destination cluster may have lost keys that it had acknowledged, through a change of primary, a
 * restart, or eviction. Used by one thread.
 */
public final class KeyLossDetector implements Closeable {
    private static final Set<SyncGuard> UNVERIFIED_STATES = Set.of(SyncGuard.UNVERIFIED, SyncGuard.FENCED);

    private final RestoreTarget target;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private Map<String, PrimaryState> servers = Map.of();

    private record PrimaryState(ShardMap.Shard shard, String runId, long evicted) {
        boolean isSameProcess(PrimaryState other) {
            return shard.epoch() == other.shard.epoch() && runId.equals(other.runId);
        }
    }

    /** Records the current state of all primaries as the baseline. */
    public KeyLossDetector(RestoreTarget target) throws IOException {
        this.target = target;
        this.servers = servers();
    }

    /**
     * Returns the slots whose keys must be copied again because of events since the last call.
     *
     * @throws RestoreFailure if a server has evicted keys, because copying again would only evict more
     * @throws IOException if a shard has no responsive primary for a minute
     */
    public SlotSet pollLostSlots() throws IOException {
        Map<String, PrimaryState> before = servers;
        servers = servers();
        SlotSet moved = ShardMap.movedSlots(shards(before), shards(servers));
        // If a shard was added or removed, it was not observed the whole time, so all moved slots may have lost keys.
        SlotSet lostSlots = before.keySet().equals(servers.keySet()) ? SlotSet.empty() : moved;
        // Use the local snapshots, because other threads refresh the target's slot map.
        for (Map.Entry<String, PrimaryState> shard : servers.entrySet()) {
            PrimaryState current = shard.getValue();
            PrimaryState previous = before.getOrDefault(shard.getKey(), current);
            if (!current.isSameProcess(previous)) {
                // Include moved slots: any slot that has left or passed through this shard may lack keys too.
                lostSlots = lostSlots
                        .union(previous.shard().slots())
                        .union(current.shard().slots())
                        .union(moved);
            } else if (current.evicted() > previous.evicted()) {
                throw new RestoreFailure(
                        "the data does not fit: "
                                + current.shard().primary() + " has evicted " + (current.evicted() - previous.evicted())
                                + " keys under its maxmemory-policy to make room for others. Raise maxmemory with `slotkeeper settings set`");
            }
        }
        return lostSlots;
    }

    private static List<ShardMap.Shard> shards(Map<String, PrimaryState> servers) {
        return servers.values().stream().map(PrimaryState::shard).toList();
    }

    private Map<String, PrimaryState> servers() throws IOException {
        return target.withRetries(() -> {
            try {
                Map<String, PrimaryState> current = new HashMap<>();
                for (ShardMap.Shard shard : target.fetchShards()) {
                    current.put(shard.id(), readState(shard));
                }
                return current;
            } catch (IOException e) {
                close();
                throw e;
            }
        });
    }

    private PrimaryState readState(ShardMap.Shard shard) throws IOException {
        ShardNode node = shard.primary();
        NodeLink link = links.get(node);
        if (link == null) {
            link = target.connect(node, 0);
            links.put(node, link);
        }
        if (!link.require("INFO", "replication").infoField("role").equals("master")) {
            throw new IOException(node + " is no longer a primary, but the slot map names no successor");
        }
        target.requireServing(link);
        String runId = link.require("INFO", "server").infoField("run_id");
        ServerReply stats = link.require("INFO", "stats");
        PrimaryState current = new PrimaryState(shard, runId, stats.infoNumber("evicted_keys"));
        if (!current.isSameProcess(servers.getOrDefault(shard.id(), current)) && mayBeReplaced(shard, link)) {
            throw new IOException(
                    node + " has restarted, and a replica may replace it; see `slotkeeper status` for details");
        }
        return current;
    }

    /**
     * Returns whether a restarted primary may still be replaced by a replica. A server that restarts before its agent
     * accepts writes, which are lost if it is replaced. It blocks full syncs until its data has been compared with its
     * replicas' data.
     */
    private static boolean mayBeReplaced(ShardMap.Shard shard, NodeLink primary) throws IOException {
        return shard.nodes().size() > 1 && isFencedOrUnverified(primary);
    }

    static boolean isFencedOrUnverified(NodeLink primary) throws IOException {
        return UNVERIFIED_STATES.contains(
                SyncGuard.parse(primary.ask("CONFIG", "GET", SyncGuard.SETTING).configValue()));
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}

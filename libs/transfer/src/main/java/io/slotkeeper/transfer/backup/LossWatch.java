package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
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
public final class LossWatch implements Closeable {
    private static final Set<SyncGuard> UNSETTLED = Set.of(SyncGuard.UNVERIFIED, SyncGuard.FENCED);

    private final RestoreTarget target;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private Map<String, Server> servers = Map.of();

    private record Server(ShardMap.Shard shard, String run, long evicted) {
        boolean isSame(Server other) {
            return shard.epoch() == other.shard.epoch() && run.equals(other.run);
        }
    }

    /** Records the current state of all primaries as the baseline. */
    public LossWatch(RestoreTarget target) throws IOException {
        this.target = target;
        this.servers = servers();
    }

    /**
     * Returns the slots whose keys must be copied again because of events since the last call.
     *
     * @throws RestoreFailure if a server has evicted keys, because copying again would only evict more
     * @throws IOException if a shard has no responsive primary for a minute
     */
    public SlotSet lost() throws IOException {
        Map<String, Server> before = servers;
        servers = servers();
        SlotSet moved = ShardMap.moved(shards(before), shards(servers));
        // If a shard was added or removed, it was not observed the whole time, so all moved slots may have lost keys.
        SlotSet lostSlots = before.keySet().equals(servers.keySet()) ? SlotSet.empty() : moved;
        // Use the local snapshots, because other threads refresh the target's slot map.
        for (Map.Entry<String, Server> shard : servers.entrySet()) {
            Server now = shard.getValue();
            Server then = before.getOrDefault(shard.getKey(), now);
            if (!now.isSame(then)) {
                // Include moved slots: any slot that has left or passed through this shard may lack keys too.
                lostSlots = lostSlots.union(then.shard().slots())
                        .union(now.shard().slots())
                        .union(moved);
            } else if (now.evicted() > then.evicted()) {
                throw new RestoreFailure("the data does not fit: " + now.shard().primary() + " has evicted " + (now.evicted() - then.evicted()) + " keys under its maxmemory-policy to make room for others. Raise its maxmemory");
            }
        }
        return lostSlots;
    }

    private static List<ShardMap.Shard> shards(Map<String, Server> servers) {
        return servers.values().stream().map(Server::shard).toList();
    }

    private Map<String, Server> servers() throws IOException {
        return target.patiently(() -> {
            try {
                Map<String, Server> now = new HashMap<>();
                for (ShardMap.Shard shard : target.presentShards()) {
                    now.put(shard.id(), server(shard));
                }
                return now;
            } catch (IOException e) {
                close();
                throw e;
            }
        });
    }

    private Server server(ShardMap.Shard shard) throws IOException {
        ShardNode node = shard.primary();
        NodeLink link = links.get(node);
        if (link == null) {
            link = NodeLink.open(node, target.access());
            links.put(node, link);
        }
        if (!link.require("INFO", "replication").info("role").equals("master")) {
            throw new IOException(node + " is no longer a primary, but the slot map names no successor");
        }
        String run = link.require("INFO", "server").info("run_id");
        Answer stats = link.require("INFO", "stats");
        Server now = new Server(shard, run, stats.number("evicted_keys"));
        if (!now.isSame(servers.getOrDefault(shard.id(), now)) && mayBeReplaced(shard, link)) {
            throw new IOException(node + " has restarted, and a replica may replace it; see `slotkeeper status` for details");
        }
        return now;
    }

    /**
     * Returns whether a restarted primary may still be replaced by a replica. A server that restarts before its agent
     * accepts writes, which are lost if it is replaced. It blocks full syncs until its data has been compared with its
     * replicas' data.
     */
    private static boolean mayBeReplaced(ShardMap.Shard shard, NodeLink primary) throws IOException {
        return shard.nodes().size() > 1
                && UNSETTLED.contains(SyncGuard.parse(
                        primary.ask("CONFIG", "GET", SyncGuard.SETTING).setting()));
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}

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
 * Finds out whether a cluster that is being filled may have lost keys that it had acknowledged: to another primary, to another start of its
 * server, or to a {@code maxmemory-policy}. Used by one thread.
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

    /** Begins to watch. */
    public LossWatch(RestoreTarget target) throws IOException {
        this.target = target;
        this.servers = servers();
    }

    /**
     * The slots whose keys have to be copied again, since the last time.
     *
     * @throws RestoreFailure if a server has thrown keys away: it would do so again
     * @throws IOException if a primary does not answer, nor another one of its shard, for a minute
     */
    public SlotSet lost() throws IOException {
        Map<String, Server> before = servers;
        servers = servers();
        SlotSet moved = ShardMap.moved(shards(before), shards(servers));
        // What has happened to a shard before it came, or before it went, cannot be told.
        SlotSet lost = before.keySet().equals(servers.keySet()) ? SlotSet.empty() : moved;
        // Not by the target's map, which other threads renew.
        for (Map.Entry<String, Server> shard : servers.entrySet()) {
            Server now = shard.getValue();
            Server then = before.getOrDefault(shard.getKey(), now);
            if (!now.isSame(then)) {
                // Slots that have moved away since, or only through the shard, have taken the gap along.
                lost = lost.union(then.shard().slots())
                        .union(now.shard().slots())
                        .union(moved);
            } else if (now.evicted() > then.evicted()) {
                throw new RestoreFailure("it does not fit: " + now.shard().primary() + " has thrown away "
                        + (now.evicted() - then.evicted())
                        + " keys, by its maxmemory-policy, to make room for others. Raise its maxmemory");
            }
        }
        return lost;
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
            throw new IOException(node + " is no primary any more, and the coordinators name no other");
        }
        String run = link.require("INFO", "server").info("run_id");
        Answer stats = link.require("INFO", "stats");
        Server now = new Server(shard, run, stats.number("evicted_keys"));
        if (!now.isSame(servers.getOrDefault(shard.id(), now)) && mayBeReplaced(shard, link)) {
            throw new IOException(node
                    + " has restarted, and a replica may take its place: `slotkeeper status` says what is waited for");
        }
        return now;
    }

    /** One that is back before its agent takes writes, which go with it. It holds back copies until its data is compared with its replicas'. */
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

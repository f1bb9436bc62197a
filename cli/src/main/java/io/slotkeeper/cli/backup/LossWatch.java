package io.slotkeeper.cli.backup;

import io.slotkeeper.cli.node.NodeLink;
import io.slotkeeper.cli.node.ShardMap;
import io.slotkeeper.cli.node.ShardNode;
import io.slotkeeper.core.resp.Answer;
import io.slotkeeper.core.slot.SlotSet;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether a cluster that is being filled may have lost keys that it had acknowledged: to another primary, to another start of its
 * server, or to a {@code maxmemory-policy}. Used by one thread.
 */
public final class LossWatch implements Closeable {
    private static final long PAUSE_MILLIS = 100;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final RestoreTarget target;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private Map<String, Server> servers;

    private record Server(ShardNode node, SlotSet slots, long epoch, String run, long evicted) {
        boolean isSame(Server other) {
            return epoch == other.epoch && run.equals(other.run);
        }
    }

    /** Begins to watch. */
    public LossWatch(RestoreTarget target) throws IOException, InterruptedException {
        this.target = target;
        this.servers = servers();
    }

    /**
     * The slots whose keys have to be copied again, since the last time.
     *
     * @throws RestoreFailure if a server has thrown keys away: it would do so again
     * @throws IOException if a primary does not answer, nor another one of its shard, for a minute
     */
    public SlotSet lost() throws IOException, InterruptedException {
        Map<String, Server> before = servers;
        servers = servers();
        SlotSet lost = SlotSet.empty();
        // Not by the target's map, which other threads renew.
        for (Map.Entry<String, Server> shard : servers.entrySet()) {
            Server now = shard.getValue();
            Server then = before.getOrDefault(shard.getKey(), now);
            if (!now.isSame(then)) {
                // Slots that have moved away since have taken the gap along.
                lost = lost.union(then.slots()).union(now.slots());
            } else if (now.evicted() > then.evicted()) {
                throw new RestoreFailure("it does not fit: " + now.node() + " has thrown away "
                        + (now.evicted() - then.evicted())
                        + " keys, by its maxmemory-policy, to make room for others. Raise its maxmemory");
            }
        }
        return lost;
    }

    private Map<String, Server> servers() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                Map<String, Server> now = new HashMap<>();
                for (ShardMap.Shard shard : target.presentShards()) {
                    now.put(shard.id(), server(shard));
                }
                return now;
            } catch (IOException e) {
                close();
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // The node, or its successor, may answer by then.
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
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
        return new Server(node, shard.slots(), shard.epoch(), run, stats.number("evicted_keys"));
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}

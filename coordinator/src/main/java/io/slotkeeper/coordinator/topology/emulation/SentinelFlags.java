package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import java.util.List;

/**
 * The flags of a server, and the fields that exist only together with them. Groups have exactly the flags of a
 * Sentinel, in its order. Shards of a cluster keep the format of release 0.2.
 *
 * @param text the value of the field {@code flags}
 * @param timers the fields that tell how long a flag has been set
 * @param failoverInProgress whether the server is a primary that is being replaced
 */
record SentinelFlags(String text, List<String> timers, boolean failoverInProgress) {
    static final SentinelFlags SENTINEL = plain("sentinel");

    static SentinelFlags ofPrimary(Shard shard, TopologyView topology) {
        boolean down = topology.isPrimaryDown(shard);
        if (!shard.isStandalone()) {
            return plain(down ? "master,s_down,o_down" : "master");
        }
        return new SentinelFlags(
                (down ? "s_down,o_down,master,disconnected" : "master")
                        + (isPromoting(shard) ? ",failover_in_progress" : ""),
                down ? List.of("s-down-time", "o-down-time") : List.of(),
                isPromoting(shard));
    }

    /** Clients skip a replica with {@code s_down}. Several of them ignore all other flags, and the link status. */
    static SentinelFlags ofReplica(Node replica, Shard shard, TopologyView topology) {
        boolean down = topology.isDown(replica);
        if (!shard.isStandalone()) {
            return plain(down ? "slave,s_down,disconnected" : "slave");
        }
        return topology.isReadable(replica, shard)
                ? plain("slave")
                : new SentinelFlags(down ? "s_down,slave,disconnected" : "s_down,slave", List.of("s-down-time"), false);
    }

    static boolean isPromoting(Shard shard) {
        return shard.state() == ShardState.FAILING_OVER || shard.state() == ShardState.SWITCHING_OVER;
    }

    private static SentinelFlags plain(String text) {
        return new SentinelFlags(text, List.of(), false);
    }
}

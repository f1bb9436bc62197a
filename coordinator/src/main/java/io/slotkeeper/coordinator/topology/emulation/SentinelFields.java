package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Describes primaries, replicas and coordinators with the fields of a Sentinel, in the same order. Fields that describe
 * a Sentinel's own connections and timers have constant values. Groups have exactly the flags of a Sentinel, in its order. Shards of a cluster keep
 * the flags of release 0.2.
 */
final class SentinelFields {
    private static final int ID_BYTES = 20;

    private final List<Reply> fields = new ArrayList<>();

    /** Starts with the fields that all three kinds have. */
    private SentinelFields(String name, Address address, String runId, String flags, boolean group) {
        add("name", name).add("ip", address.host()).add("port", address.port());
        add("runid", runId).add("flags", flags);
        add("link-pending-commands", 0).add("link-refcount", 1);
        if (flags.contains("failover_in_progress")) {
            add("failover-state", "wait_promotion");
        }
        add("last-ping-sent", 0).add("last-ok-ping-reply", 0).add("last-ping-reply", 0);
        if (group && flags.contains("s_down")) {
            add("s-down-time", 0);
        }
        if (group && flags.contains("o_down")) {
            add("o-down-time", 0);
        }
        add("down-after-milliseconds", 1000);
    }

    static Reply master(Shard shard, TopologyView topology) {
        Node primary = shard.primary();
        boolean down = topology.isPrimaryDown(shard);
        String flags =
                !down ? "master" : shard.isStandalone() ? "s_down,o_down,master,disconnected" : "master,s_down,o_down";
        if (shard.isStandalone() && TopologyView.isPromoting(shard)) {
            flags += ",failover_in_progress";
        }
        return new SentinelFields(
                        shard.id(), topology.addressOf(primary), runId(primary, topology), flags, shard.isStandalone())
                .addRole("master")
                .add("config-epoch", shard.epoch())
                .add("num-slaves", shard.replicas().size())
                .add("num-other-sentinels", topology.coordinatorCount() - 1L)
                .add("quorum", topology.quorum())
                .add("failover-timeout", 1000)
                .add("parallel-syncs", 1)
                .toReply();
    }

    static Reply replica(Node replica, Shard shard, TopologyView topology) {
        Address address = topology.addressOf(replica);
        Address primary = topology.addressOf(shard.primary());
        GroupHealth.Server server = topology.groups().of(replica);
        boolean linkUp = !topology.isDown(replica) && (server.linkUp() || !shard.isStandalone());
        return new SentinelFields(
                        address.toString(),
                        address,
                        runId(replica, topology),
                        flagsOf(replica, shard, topology),
                        shard.isStandalone())
                .addRole(server.role() == NodeRole.PRIMARY ? "master" : "slave")
                .add("master-link-down-time", 0)
                .add("master-link-status", linkUp ? "ok" : "err")
                .add("master-host", primary.host())
                .add("master-port", primary.port())
                .add("slave-priority", server.priority())
                .add("slave-repl-offset", server.offset())
                .add("replica-announced", 1)
                .toReply();
    }

    /** Clients skip a replica with {@code s_down}. Several of them ignore all other flags, and the link status. */
    private static String flagsOf(Node replica, Shard shard, TopologyView topology) {
        if (topology.isDown(replica)) {
            return shard.isStandalone() ? "s_down,slave,disconnected" : "slave,s_down,disconnected";
        }
        return !shard.isStandalone() || topology.isReadable(replica, shard) ? "slave" : "s_down,slave";
    }

    private static String runId(Node node, TopologyView topology) {
        return node.isStandalone()
                ? topology.groups().of(node).runId()
                : node.id().hex();
    }

    static Reply sentinel(Address address) {
        String id = idOf(address);
        return new SentinelFields(id, address, id, "sentinel", false)
                .add("last-hello-message", 0)
                .add("voted-leader", "?")
                .add("voted-leader-epoch", 0)
                .toReply();
    }

    /** Returns the Sentinel ID of a coordinator. It is derived from the address, so all coordinators agree on it. */
    static String idOf(Address address) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(address.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not support SHA-256", e);
        }
    }

    private SentinelFields addRole(String role) {
        return add("info-refresh", 0).add("role-reported", role).add("role-reported-time", 0);
    }

    private SentinelFields add(String name, long value) {
        return add(name, Long.toString(value));
    }

    private SentinelFields add(String name, String value) {
        fields.add(Reply.text(name));
        fields.add(Reply.text(value));
        return this;
    }

    private Reply toReply() {
        return new Reply.MapReply(fields);
    }
}

package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the events that a Sentinel would publish for the difference between two topology views.
 *
 * <pre>
 * change                            channel              example message
 * a primary has a new address       +switch-master       s1 127.0.0.1 7000 127.0.0.1 7001
 * a replica is new or has moved     +slave               slave 127.0.0.1:7000 127.0.0.1 7000 @ s1 127.0.0.1 7001
 * a node is down, or up again       +sdown, -sdown       as for +slave, or: master s1 127.0.0.1 7001
 * a shard was added or removed      +monitor, -monitor
 * </pre>
 *
 * <p>{@link GroupEvents} has the events of groups.
 */
public final class SentinelEvents {
    private SentinelEvents() {}

    /**
     * One Pub/Sub message.
     *
     * @param channel the channel, for example {@code +switch-master}
     * @param text the payload
     */
    public record Published(String channel, String text) {}

    /** Returns the events between two views, in the order in which they must be sent. */
    public static List<Published> between(TopologyView before, TopologyView after) {
        List<Published> events = new ArrayList<>();
        for (Shard shard : after.masters()) {
            Optional<Shard> known = before.master(shard.id());
            if (shard.isStandalone()) {
                events.addAll(new GroupEvents(before, after, shard).since(known));
                continue;
            }
            if (known.isEmpty()) {
                events.add(new Published("+monitor", master(shard, after) + " quorum 1"));
                continue;
            }
            Address old = before.addressOf(known.get().primary());
            Address now = after.addressOf(shard.primary());
            if (!old.equals(now)) {
                events.add(switchMaster(shard, old, now));
            }
            Set<Address> addresses =
                    known.get().replicas().stream().map(before::addressOf).collect(Collectors.toSet());
            shard.replicas().stream()
                    .filter(replica -> !addresses.contains(after.addressOf(replica)))
                    .forEach(replica -> events.add(new Published("+slave", slave(replica, shard, after))));
            shard.nodes()
                    .filter(node -> before.isDown(node) != after.isDown(node))
                    .forEach(node -> events.add(new Published(
                            after.isDown(node) ? "+sdown" : "-sdown",
                            node.equals(shard.primary()) ? master(shard, after) : slave(node, shard, after))));
        }
        before.masters().stream()
                .filter(shard -> after.master(shard.id()).isEmpty())
                .forEach(shard -> events.add(new Published("-monitor", master(shard, before))));
        return events;
    }

    static Published switchMaster(Shard shard, Address old, Address now) {
        return new Published(
                "+switch-master", String.join(" ", shard.id(), old.host(), port(old), now.host(), port(now)));
    }

    static String master(Shard shard, TopologyView topology) {
        Address address = topology.addressOf(shard.primary());
        return String.join(" ", "master", shard.id(), address.host(), port(address));
    }

    static String slave(Node replica, Shard shard, TopologyView topology) {
        Address address = topology.addressOf(replica);
        return member("slave " + address, address, shard, topology);
    }

    static String sentinel(Address address, Shard shard, TopologyView topology) {
        return member("sentinel " + SentinelFields.idOf(address), address, shard, topology);
    }

    private static String member(String name, Address address, Shard shard, TopologyView topology) {
        Address primary = topology.addressOf(shard.primary());
        return String.join(" ", name, address.host(), port(address), "@", shard.id(), primary.host(), port(primary));
    }

    private static String port(Address address) {
        return Integer.toString(address.port());
    }
}

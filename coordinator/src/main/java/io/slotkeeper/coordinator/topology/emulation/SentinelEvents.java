package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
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
 * <p>A group has the channels, payloads and order of a Sentinel:
 *
 * <pre>
 * change                                     channels
 * the group appears                          +monitor
 * the primary is down, or up again           +sdown, +odown; -sdown, -odown
 * a failover or switchover starts            +new-epoch, +try-failover, +elected-leader, +failover-state-select-slave
 * it has promoted a replica                  +selected-slave, +failover-state-send-slaveof-noone,
 *                                            +failover-state-wait-promotion, +promoted-slave,
 *                                            +failover-state-reconf-slaves, +failover-end
 * it has ended with the same primary         -failover-abort-slave-timeout
 * the primary has a new address              +switch-master, after which every replica counts as new
 * a replica is new                           +slave
 * a replica is unfit for reads, or fit again +sdown, -sdown
 * a server has restarted                     +reboot
 * a replica no longer acts as a primary      +convert-to-slave
 * another coordinator appears                +sentinel
 * </pre>
 */
public final class SentinelEvents {
    private final TopologyView before;
    private final TopologyView after;
    private final Shard shard;
    private final List<Published> events = new ArrayList<>();

    private SentinelEvents(TopologyView before, TopologyView after, Shard shard) {
        this.before = before;
        this.after = after;
        this.shard = shard;
    }

    /**
     * One Pub/Sub message.
     *
     * @param channel the channel, for example {@code +switch-master}
     * @param text the payload
     */
    public record Published(String channel, String text) {}

    /** Returns the events between two views, in the order in which they must be sent. */
    public static List<Published> between(TopologyView before, TopologyView after) {
        List<Published> all = new ArrayList<>();
        for (Shard shard : after.masters()) {
            SentinelEvents changes = new SentinelEvents(before, after, shard);
            if (shard.isStandalone()) {
                changes.ofGroup(before.master(shard.id()));
            } else {
                before.master(shard.id())
                        .ifPresentOrElse(
                                changes::ofClusterShard, () -> changes.add("+monitor", changes.master() + " quorum 1"));
            }
            all.addAll(changes.events);
        }
        before.masters().stream()
                .filter(shard -> after.master(shard.id()).isEmpty())
                .forEach(shard -> all.add(new Published("-monitor", master(shard, before))));
        return all;
    }

    private void ofClusterShard(Shard old) {
        if (!before.addressOf(old.primary()).equals(after.addressOf(shard.primary()))) {
            switchMaster(old);
        }
        Set<Address> addresses = old.replicas().stream().map(before::addressOf).collect(Collectors.toSet());
        shard.replicas().stream()
                .filter(replica -> !addresses.contains(after.addressOf(replica)))
                .forEach(replica -> add("+slave", slave(replica, shard, after)));
        shard.nodes()
                .filter(node -> before.isDown(node) != after.isDown(node))
                .forEach(node -> add(
                        after.isDown(node) ? "+sdown" : "-sdown",
                        node.equals(shard.primary()) ? master() : slave(node, shard, after)));
    }

    /** Adds the events of a group. {@code known} is the group in the earlier view, if it was there. */
    private void ofGroup(Optional<Shard> known) {
        Optional<Shard> samePrimary =
                known.filter(old -> before.addressOf(old.primary()).equals(after.addressOf(shard.primary())));
        if (known.isEmpty()) {
            add("+monitor", master() + " quorum " + after.quorum());
        } else if (samePrimary.isEmpty()) {
            primaryReplaced(known.get());
        }
        primaryHealth(samePrimary.filter(before::isPrimaryDown).isPresent());
        promotion(samePrimary.filter(TopologyView::isPromoting).isPresent());
        shard.replicas().forEach(replica -> replica(replica, samePrimary.filter(old -> hadReplica(old, replica))));
        after.otherCoordinators().stream()
                .filter(address -> !before.otherCoordinators().contains(address))
                .forEach(address ->
                        add("+sentinel", member("sentinel " + SentinelFields.idOf(address), address, shard, after)));
    }

    private void primaryReplaced(Shard old) {
        if (TopologyView.isPromoting(old) && old.replica(shard.primary().id()).isPresent()) {
            String promoted = slave(shard.primary(), old, before);
            add("+selected-slave", promoted);
            add("+failover-state-send-slaveof-noone", promoted);
            add("+failover-state-wait-promotion", promoted);
            add("+promoted-slave", promoted);
            add("+failover-state-reconf-slaves", master(old, before));
            add("+failover-end", master(old, before));
        }
        switchMaster(old);
    }

    private void primaryHealth(boolean wasDown) {
        if (hasRestarted(shard.primary())) {
            add("+reboot", master());
        }
        if (after.isPrimaryDown(shard) && !wasDown) {
            add("+sdown", master());
            add("+odown", master() + " #quorum " + after.quorum() + "/" + after.quorum());
        } else if (!after.isPrimaryDown(shard) && wasDown) {
            add("-sdown", master());
            add("-odown", master());
        }
    }

    private void promotion(boolean wasPromoting) {
        if (TopologyView.isPromoting(shard) && !wasPromoting) {
            add("+new-epoch", Long.toString(shard.epoch() + 1));
            add("+try-failover", master());
            add("+elected-leader", master());
            add("+failover-state-select-slave", master());
        } else if (!TopologyView.isPromoting(shard) && wasPromoting) {
            add("-failover-abort-slave-timeout", master());
        }
    }

    private boolean hadReplica(Shard old, Node replica) {
        Address address = after.addressOf(replica);
        return old.replica(replica.id())
                .filter(known -> before.addressOf(known).equals(address))
                .isPresent();
    }

    /** Adds the events of a replica. {@code old} is the earlier group if it had this replica and the same primary. */
    private void replica(Node replica, Optional<Shard> old) {
        String text = slave(replica, shard, after);
        if (old.isEmpty()) {
            add("+slave", text);
        }
        if (hasRestarted(replica)) {
            add("+reboot", text);
        }
        if (isPrimaryIn(before, replica) && !isPrimaryIn(after, replica)) {
            add("+convert-to-slave", text);
        }
        boolean wasReadable =
                old.map(known -> before.isReadable(replica, known)).orElse(true);
        if (wasReadable != after.isReadable(replica, shard)) {
            add(wasReadable ? "+sdown" : "-sdown", text);
        }
    }

    /** The map and the server's own report can change in either order. */
    private boolean isPrimaryIn(TopologyView view, Node node) {
        return view.groups().of(node).role() == NodeRole.PRIMARY
                || view.master(shard.id())
                        .filter(known -> known.primary().id().equals(node.id()))
                        .isPresent();
    }

    private boolean hasRestarted(Node node) {
        String old = before.groups().of(node).runId();
        String now = after.groups().of(node).runId();
        return !old.isEmpty() && !now.isEmpty() && !old.equals(now);
    }

    private String master() {
        return master(shard, after);
    }

    private void add(String channel, String text) {
        events.add(new Published(channel, text));
    }

    private void switchMaster(Shard old) {
        add("+switch-master", primary(old, before) + " " + words(after.addressOf(shard.primary())));
    }

    private static String master(Shard shard, TopologyView topology) {
        return "master " + primary(shard, topology);
    }

    private static String slave(Node replica, Shard shard, TopologyView topology) {
        Address address = topology.addressOf(replica);
        return member("slave " + address, address, shard, topology);
    }

    private static String member(String name, Address address, Shard shard, TopologyView topology) {
        return name + " " + words(address) + " @ " + primary(shard, topology);
    }

    private static String primary(Shard shard, TopologyView topology) {
        return shard.id() + " " + words(topology.addressOf(shard.primary()));
    }

    private static String words(Address address) {
        return address.host() + " " + address.port();
    }
}

package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.coordinator.topology.emulation.SentinelEvents.Published;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the events of one group between two topology views, with the channels, payloads and order of a Sentinel.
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
 *
 * <p>An instance computes one list.
 */
final class GroupEvents {
    private final TopologyView before;
    private final TopologyView after;
    private final Shard group;
    private final List<Published> events = new ArrayList<>();

    GroupEvents(TopologyView before, TopologyView after, Shard group) {
        this.before = before;
        this.after = after;
        this.group = group;
    }

    /**
     * Returns the events.
     *
     * @param known the group in the earlier view, if it was there
     */
    List<Published> since(Optional<Shard> known) {
        Optional<Shard> samePrimary =
                known.filter(old -> before.addressOf(old.primary()).equals(after.addressOf(group.primary())));
        if (known.isEmpty()) {
            add("+monitor", master() + " quorum " + after.quorum());
        } else if (samePrimary.isEmpty()) {
            primaryReplaced(known.get());
        }
        primaryHealth(samePrimary.filter(before::isPrimaryDown).isPresent());
        promotion(samePrimary.filter(SentinelFlags::isPromoting).isPresent());
        group.replicas().forEach(replica -> replica(replica, samePrimary.filter(old -> hadReplica(old, replica))));
        after.otherCoordinators().stream()
                .filter(address -> !before.otherCoordinators().contains(address))
                .forEach(address -> add("+sentinel", SentinelEvents.sentinel(address, group, after)));
        return events;
    }

    private void primaryReplaced(Shard old) {
        if (SentinelFlags.isPromoting(old) && old.replica(group.primary().id()).isPresent()) {
            String promoted = SentinelEvents.slave(group.primary(), old, before);
            add("+selected-slave", promoted);
            add("+failover-state-send-slaveof-noone", promoted);
            add("+failover-state-wait-promotion", promoted);
            add("+promoted-slave", promoted);
            add("+failover-state-reconf-slaves", SentinelEvents.master(old, before));
            add("+failover-end", SentinelEvents.master(old, before));
        }
        events.add(
                SentinelEvents.switchMaster(group, before.addressOf(old.primary()), after.addressOf(group.primary())));
    }

    private void primaryHealth(boolean wasDown) {
        if (hasRestarted(group.primary())) {
            add("+reboot", master());
        }
        if (after.isPrimaryDown(group) && !wasDown) {
            add("+sdown", master());
            add("+odown", master() + " #quorum " + after.quorum() + "/" + after.quorum());
        } else if (!after.isPrimaryDown(group) && wasDown) {
            add("-sdown", master());
            add("-odown", master());
        }
    }

    private void promotion(boolean wasPromoting) {
        if (SentinelFlags.isPromoting(group) && !wasPromoting) {
            add("+new-epoch", Long.toString(group.epoch() + 1));
            add("+try-failover", master());
            add("+elected-leader", master());
            add("+failover-state-select-slave", master());
        } else if (!SentinelFlags.isPromoting(group) && wasPromoting) {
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
        String text = SentinelEvents.slave(replica, group, after);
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
        if (wasReadable != after.isReadable(replica, group)) {
            add(wasReadable ? "+sdown" : "-sdown", text);
        }
    }

    /** The map and the server's own report can change in either order. */
    private boolean isPrimaryIn(TopologyView view, Node node) {
        return view.groups().of(node).role() == NodeRole.PRIMARY
                || view.master(group.id())
                        .filter(known -> known.primary().id().equals(node.id()))
                        .isPresent();
    }

    private boolean hasRestarted(Node node) {
        String old = before.groups().of(node).runId();
        String now = after.groups().of(node).runId();
        return !old.isEmpty() && !now.isEmpty() && !old.equals(now);
    }

    private String master() {
        return SentinelEvents.master(group, after);
    }

    private void add(String channel, String text) {
        events.add(new Published(channel, text));
    }
}

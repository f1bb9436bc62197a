package io.slotkeeper.cli.setup.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A port on which a host listens.
 *
 * @param unit the service that listens
 * @param neededBy selects the hosts of the inventory that must reach the port
 */
public record Port(Host host, int number, String purpose, String unit, Predicate<Host> neededBy) {
    public static final String COORDINATOR_UNIT = "slotkeeper-coordinator.service";
    public static final int API = 8080;
    public static final int MEMBERSHIP = 5701;
    public static final int RAFT = 6701;

    private static final int TOPOLOGY = 26379;
    private static final int BUS_OFFSET = 10000;

    /** Returns all ports of a host. */
    public static List<Port> of(Inventory inventory, Host host) {
        Predicate<Host> all = other -> true;
        Predicate<Host> onlyClients = other -> false;
        List<Port> ports = new ArrayList<>();
        if (inventory.hasCoordinator(host)) {
            ports.add(new Port(host, API, "REST API", COORDINATOR_UNIT, all));
            ports.add(new Port(host, MEMBERSHIP, "coordinator membership", COORDINATOR_UNIT, all));
            ports.add(new Port(host, MEMBERSHIP + BUS_OFFSET, "heartbeats", COORDINATOR_UNIT, all));
            ports.add(new Port(host, RAFT, "Raft", COORDINATOR_UNIT, inventory::hasCoordinator));
            ports.add(new Port(host, TOPOLOGY, "topology port", COORDINATOR_UNIT, onlyClients));
        }
        for (Node node : inventory.nodesOn(host)) {
            Predicate<Host> peers = other -> inventory.nodesOn(other).stream()
                    .anyMatch(peer -> peer.group().equals(node.group()));
            String of = " of " + node.name();
            String agent = node.agentUnit();
            ports.add(
                    new Port(host, node.port(), "server" + of, node.serverUnit(), peers.or(inventory::hasCoordinator)));
            ports.add(new Port(host, node.membershipPort(), "agent membership" + of, agent, all));
            ports.add(new Port(host, node.peerLeasePort(), "peer leases" + of, agent, peers));
            ports.add(new Port(host, node.httpPort(), "metrics" + of, agent, onlyClients));
            if (node.group().isEmpty()) {
                ports.add(new Port(host, node.port() + BUS_OFFSET, "cluster bus" + of, node.serverUnit(), peers));
                ports.add(new Port(host, node.migrationPort(), "migration" + of, agent, peers));
            }
        }
        return ports;
    }

    @Override
    public String toString() {
        return number + " (" + purpose + ")";
    }
}

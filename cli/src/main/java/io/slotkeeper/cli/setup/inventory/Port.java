package io.slotkeeper.cli.setup.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A port on which a host listens.
 *
 * @param unit the service of Slotkeeper that listens; empty for a port of a server
 * @param neededBy selects the hosts of the inventory that must reach the port
 */
public record Port(Host host, int number, String purpose, String unit, Predicate<Host> neededBy) {
    public static final int API = 8080;
    public static final int MEMBERSHIP = 5701;
    public static final int RAFT = 6701;
    public static final int HOST_AGENT = 5710;

    /** The topology port, unless the inventory names one. It is also Sentinel's port. */
    public static final int TOPOLOGY = 26379;

    public static final int TOPOLOGY_BESIDE_SENTINEL = 26400;

    private static final int BUS_OFFSET = 10000;

    /** Returns all ports of a host of the bundle's inventory. */
    public static List<Port> of(Bundle bundle, Host host) {
        return of(bundle.inventory(), host, bundle.hasHostAgents());
    }

    /** @param hostAgents whether each host has one process for its agents */
    static List<Port> of(Inventory inventory, Host host, boolean hostAgents) {
        Namespace own = inventory.namespace();
        List<Port> ports = new ArrayList<>();
        if (inventory.hasCoordinator(host)) {
            String unit = own.coordinatorUnit();
            ports.add(new Port(host, own.port(API), "REST API", unit, other -> true));
            ports.add(new Port(host, own.port(MEMBERSHIP), "coordinator membership", unit, other -> true));
            ports.add(new Port(host, own.port(MEMBERSHIP) + BUS_OFFSET, "heartbeats", unit, other -> true));
            ports.add(new Port(host, own.port(RAFT), "Raft", unit, inventory.coordinatorsBeside(host)::contains));
            IntStream.concat(inventory.topology().port().stream(), inventory.topology().tlsPort().stream())
                    .forEach(port -> ports.add(new Port(host, port, "topology port", unit, other -> false)));
        }
        if (hostAgents && !inventory.nodesOn(host).isEmpty()) {
            ports.add(new Port(host, own.port(HOST_AGENT), "agent membership", own.hostAgentUnit(), other -> true));
        }
        inventory.nodesOn(host).forEach(node -> ports.addAll(of(inventory, node, hostAgents)));
        return ports;
    }

    /** Returns the ports of a server and its agent. */
    public static List<Port> of(Bundle bundle, InventoryNode node) {
        return of(bundle.inventory(), node, bundle.hasHostAgents());
    }

    private static List<Port> of(Inventory inventory, InventoryNode node, boolean hostAgents) {
        Predicate<Host> peers = other ->
                inventory.nodesOn(other).stream().anyMatch(peer -> peer.group().equals(node.group()));
        Host host = node.host();
        String of = " of " + node.name();
        String agent = hostAgents ? inventory.namespace().hostAgentUnit() : node.agentUnit();
        List<Port> ports = new ArrayList<>();
        ports.add(new Port(host, node.activePort(), "server" + of, "", peers.or(inventory::hasCoordinator)));
        if (!node.access().tls()) {
            node.access().tlsPort().ifPresent(port -> ports.add(new Port(host, port, "TLS" + of, "", peers)));
        }
        if (!hostAgents) {
            ports.add(new Port(host, node.membershipPort(), "agent membership" + of, agent, other -> true));
        }
        ports.add(new Port(host, node.peerLeasePort(), "peer leases" + of, agent, peers));
        ports.add(new Port(host, node.httpPort(), "metrics" + of, agent, other -> false));
        if (node.group().isEmpty()) {
            ports.add(new Port(host, node.port() + BUS_OFFSET, "cluster bus" + of, "", peers));
            ports.add(new Port(host, node.migrationPort(), "migration" + of, agent, peers));
        }
        return ports;
    }

    @Override
    public String toString() {
        return number + " (" + purpose + ")";
    }
}

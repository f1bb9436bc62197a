package io.slotkeeper.cli.setup.inventory;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * A server with its agent. Its name and ports depend only on its own entry, so other changes to the inventory do not affect them.
 *
 * @param group empty in a cluster
 * @param existing whether the server was there before Slotkeeper, so that {@code install} must not set it up
 * @param configFile the config file, if the inventory names it
 * @param agentPorts the first of the agent's four ports, if the inventory chooses them
 */
public record InventoryNode(
        Host host,
        int port,
        Optional<String> group,
        Access access,
        boolean existing,
        Optional<String> configFile,
        OptionalInt agentPorts) {
    /** The port of the distribution's own unit. A server on another port is an instance of the template unit. */
    public static final int DEFAULT_PORT = 6379;

    /** Above this port, a derived one would be in Linux's ephemeral range, in which an outgoing connection could take it. */
    static final int MAX_DERIVING_PORT = 22767;

    /**
     * How agents and replicas connect to a server.
     *
     * @param user an ACL user; empty for the default user
     * @param passwordFile the name of the secret; empty for a server without a password
     * @param tls whether they use TLS, in which case the server has no plaintext port
     * @param tlsPort a port for TLS that differs from the node's port
     */
    public record Access(Optional<String> user, Optional<String> passwordFile, boolean tls, OptionalInt tlsPort) {}

    /** Returns the agent's name. */
    public String name() {
        return host.name() + "-" + port;
    }

    /** Returns the port that agents and replicas use. */
    public int activePort() {
        return access.tls() ? access.tlsPort().orElse(port) : port;
    }

    public boolean isInstance() {
        return port != DEFAULT_PORT;
    }

    /** Returns the unit that runs this node's agent as a sidecar. */
    public String agentUnit() {
        return "slotkeeper-agent@" + name() + ".service";
    }

    public int membershipPort() {
        return agentPorts(port, agentPorts).get(0);
    }

    public int peerLeasePort() {
        return agentPorts(port, agentPorts).get(1);
    }

    public int migrationPort() {
        return agentPorts(port, agentPorts).get(2);
    }

    public int httpPort() {
        return agentPorts(port, agentPorts).get(3);
    }

    static List<Integer> agentPorts(int port, OptionalInt first) {
        if (first.isPresent()) {
            return IntStream.range(first.getAsInt(), first.getAsInt() + 4)
                    .boxed()
                    .toList();
        }
        return port == DEFAULT_PORT
                ? List.of(5711, 5712, 5713, 8081)
                : List.of(port + 5000, port + 6000, port + 7000, port + 8000);
    }
}

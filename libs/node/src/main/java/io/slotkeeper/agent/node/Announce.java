package io.slotkeeper.agent.node;

/**
 * The address at which clients and other nodes reach a node.
 *
 * @param host the host name or IP address
 * @param port the client port, 1 to 65535
 * @param busPort the cluster bus port, 1 to 65535; 0 uses the port that the node reports, and {@code port + 10000}
 *     until then
 */
public record Announce(String host, int port, int busPort) {
    public Announce {
        if (host.isBlank() || port < 1 || port > 65_535 || busPort < 0 || busPort > 65_535) {
            throw new IllegalArgumentException("the announced address '" + host + ":" + port + "' with bus port "
                    + busPort + " is invalid; give a host and ports from 1 to 65535");
        }
    }
}

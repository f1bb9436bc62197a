package io.slotkeeper.agent;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.ClusterIdentity;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The ports on which an agent listens, and their access control.
 *
 * @param host the bind address; the shard's other agents and the nodes connect to it
 * @param healthPort the HTTP port for health checks and metrics; 0 disables it
 * @param peerLeasePort the port for peer lease requests from the shard's other agents; 0 picks a free port
 * @param importPort the port for keys that are migrated one by one; 0 picks a free port
 * @param access controls who may read the metrics
 * @param identity the certificate with which agents authenticate each other; if empty, any client that reaches the port
 *     is trusted
 */
public record AgentEndpoints(
        String host,
        int healthPort,
        int peerLeasePort,
        int importPort,
        AccessOptions access,
        Optional<ClusterIdentity> identity) {

    private static final int MAX_PORT = 65_535;

    public AgentEndpoints {
        Objects.requireNonNull(host);
        Objects.requireNonNull(access);
        Objects.requireNonNull(identity);
        for (int port : List.of(healthPort, peerLeasePort, importPort)) {
            if (port < 0 || port > MAX_PORT) {
                throw new IllegalArgumentException(
                        "port " + port + " is out of range; use 1 to 65535, or 0 as described in the setting's help");
            }
        }
    }
}

package io.slotkeeper.cli.process;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which a process joins the Hazelcast cluster.
 *
 * @param host the address to bind to and to advertise
 * @param clusterPort the membership port, 1 to 65535
 * @param seeds the {@code host:port} of members to contact; never empty
 * @param certificates the files for mutual TLS; if empty, any process that reaches a port is trusted
 */
public record JoinSettings(String host, int clusterPort, List<String> seeds, Optional<ClusterFiles> certificates) {
    /** Copies the list. */
    public JoinSettings {
        seeds = List.copyOf(seeds);
    }

    /**
     * Reads the certificates. Blocks.
     *
     * @throws IllegalArgumentException if they are not valid for the role
     */
    Optional<ClusterIdentity> identity(ClusterRole role) {
        return certificates.map(files -> ClusterIdentity.read(files, role));
    }

    BusOptions agentBus(String name, String zone, Optional<ClusterIdentity> identity) {
        return new BusOptions(
                new BusMember(name, BusMember.Role.AGENT, zone),
                host,
                clusterPort,
                seeds,
                Optional.empty(),
                0,
                identity);
    }
}

package io.slotkeeper.bus;

import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.bus.access.ClusterIdentity;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings with which a process joins the cluster.
 *
 * @param self the name, role and zone of this process
 * @param host the address to bind to and to advertise
 * @param port the Hazelcast port, 1 to 65535
 * @param seeds the {@code host:port} addresses of members to join through; never empty
 * @param registry the registry for Vert.x metrics; empty to disable them
 * @param eventBusPort the port on which a coordinator's event bus accepts applications; 0 for any free port
 * @param identity the certificates for mutual TLS, which the caller must close; if empty, every process that reaches
 *     the ports is trusted
 */
public record BusOptions(
        BusMember self,
        String host,
        int port,
        List<String> seeds,
        Optional<MeterRegistry> registry,
        int eventBusPort,
        Optional<ClusterIdentity> identity) {

    public BusOptions {
        Objects.requireNonNull(self);
        Objects.requireNonNull(host);
        seeds = List.copyOf(seeds);
        Objects.requireNonNull(registry);
        Objects.requireNonNull(identity);
    }
}

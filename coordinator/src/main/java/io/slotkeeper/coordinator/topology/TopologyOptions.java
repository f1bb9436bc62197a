package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.access.AccessOptions;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings of the topology port.
 *
 * @param port the port to listen on; 0 disables it
 * @param outsidePort the port for clients that reach nodes at their outside addresses; 0 disables it
 * @param optional whether the coordinator starts without the port if it is in use; true if the port was not configured
 *     explicitly
 * @param access the passwords and the TLS certificate
 * @param plaintext whether only the outside port uses the certificate
 * @param apiAccess the access settings of the REST API, which decide who may change the cluster; if empty, the port is
 *     read-only
 */
public record TopologyOptions(
        int port,
        int outsidePort,
        boolean optional,
        AccessOptions access,
        boolean plaintext,
        Optional<AccessOptions> apiAccess) {
    /** The default port of Redis Sentinel. */
    private static final int DEFAULT_PORT = 26_379;

    public TopologyOptions {
        Objects.requireNonNull(access);
        Objects.requireNonNull(apiAccess);
    }

    /**
     * Returns the options for a configured port, without authentication.
     *
     * @param port the configured port, or null to use the default port if it is free
     */
    public static TopologyOptions forPort(Integer port) {
        return new TopologyOptions(
                port == null ? DEFAULT_PORT : port, 0, port == null, AccessOptions.OPEN, false, Optional.empty());
    }

    /** Returns a copy with a different port. */
    public TopologyOptions withPort(int other) {
        return new TopologyOptions(other, outsidePort, optional, access, plaintext, apiAccess);
    }

    AccessOptions accessOf(boolean outside) {
        return plaintext && !outside
                ? new AccessOptions(access.tokens(), Optional.empty(), access.passwords(), false)
                : access;
    }

    /** Returns a copy that allows {@code SENTINEL FAILOVER} to those who may request a switchover from the REST API. */
    public TopologyOptions withApiAccess(AccessOptions api) {
        return new TopologyOptions(port, outsidePort, optional, access, plaintext, Optional.of(api));
    }
}

package io.slotkeeper.coordinator.api;

import java.util.Objects;

/**
 * The listener settings of the HTTP interface.
 *
 * @param host the address to bind to
 * @param port 0 to 65535; 0 selects any free port
 * @param eventLoops the number of event loops that share the connections, at least 1
 */
public record HttpApiOptions(String host, int port, int eventLoops) {
    public HttpApiOptions {
        Objects.requireNonNull(host);
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException(
                    "HTTP port " + port + " does not exist; ports are 0 (any free) to 65535");
        }
        if (eventLoops < 1) {
            throw new IllegalArgumentException("eventLoops is " + eventLoops + "; it must be 1 or more");
        }
    }
}

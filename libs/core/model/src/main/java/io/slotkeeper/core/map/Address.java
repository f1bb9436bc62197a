package io.slotkeeper.core.map;

import java.util.Objects;

/**
 * A network address.
 *
 * @param host IP address or host name
 * @param port 0 to 65535
 */
public record Address(String host, int port) {
    public Address {
        Objects.requireNonNull(host);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}

package io.slotkeeper.client;

import java.util.Objects;

/**
 * One Redis server process and where clients reach it.
 *
 * @param id its cluster node id, 40 hexadecimal digits
 * @param host name or address
 * @param port for clients
 * @param zone failure domain, empty when unknown
 * @param inside {@code host:port} that other nodes know, and name when they redirect; differs from {@link #address} only after
 *     {@link Coordinators#withOutsideAddresses}
 */
public record Node(String id, String host, int port, String zone, String inside) {
    public Node {
        Objects.requireNonNull(id);
        Objects.requireNonNull(host);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(inside);
    }

    /** Has one address for all. */
    public Node(String id, String host, int port, String zone) {
        this(id, host, port, zone, host + ":" + port);
    }

    /** {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }
}

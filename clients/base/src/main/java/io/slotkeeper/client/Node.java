package io.slotkeeper.client;

import java.util.Objects;

/**
 * A Redis server and the address at which this application reaches it. Immutable.
 *
 * @param id the Redis Cluster node ID, 40 hexadecimal digits
 * @param host the host name or IP address to connect to
 * @param port the client port to connect to
 * @param zone the failure domain, such as an availability zone; empty if unknown
 * @param inside the {@code host:port} that the other nodes use, and that appears in {@code MOVED} and {@code ASK}
 *     redirections; it differs from {@link #address} only with {@link Coordinators#withOutsideAddresses}
 */
public record Node(String id, String host, int port, String zone, String inside) {
    public Node {
        Objects.requireNonNull(id);
        Objects.requireNonNull(host);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(inside);
    }

    /** Creates a node that applications and other nodes reach at the same address. */
    public Node(String id, String host, int port, String zone) {
        this(id, host, port, zone, host + ":" + port);
    }

    /** Returns the address to connect to, as {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }
}

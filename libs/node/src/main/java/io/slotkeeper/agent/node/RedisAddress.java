package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.Endpoint;
import io.vertx.core.net.SocketAddress;
import java.util.Objects;

/**
 * The address of a node: a TCP port or a Unix socket.
 *
 * @param host the host name or IP address; empty for a Unix socket
 * @param port 1 to 65535; 0 for a Unix socket
 * @param path the path of the Unix socket; empty for TCP
 */
public record RedisAddress(String host, int port, String path) {
    private static final String UNIX = "unix:";

    public RedisAddress {
        Objects.requireNonNull(host);
        Objects.requireNonNull(path);
    }

    /** Returns a TCP address. */
    public static RedisAddress tcp(String host, int port) {
        return new RedisAddress(host, port, "");
    }

    /** Returns the client address of a node. */
    public static RedisAddress of(Endpoint node) {
        return tcp(node.host(), node.port());
    }

    /**
     * Parses {@code HOST:PORT}, {@code [IPV6]:PORT} or {@code unix:/PATH}.
     *
     * @throws IllegalArgumentException if the text has none of these forms; the message names the valid forms
     */
    public static RedisAddress parse(String text) {
        if (text.startsWith(UNIX)) {
            String path = text.substring(UNIX.length()).replaceFirst("^//", "");
            if (!path.startsWith("/")) {
                throw malformed(text);
            }
            return new RedisAddress("", 0, path);
        }
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw malformed(text);
        }
        String host = text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return new RedisAddress(bracketed ? host.substring(1, host.length() - 1) : host, port(text, colon), "");
    }

    /** Returns whether this is a Unix socket. */
    public boolean isUnix() {
        return !path.isEmpty();
    }

    /** Converts this address to a Vert.x socket address. */
    public SocketAddress toSocketAddress() {
        return isUnix() ? SocketAddress.domainSocketAddress(path) : SocketAddress.inetSocketAddress(port, host);
    }

    @Override
    public String toString() {
        return isUnix() ? UNIX + path : host + ":" + port;
    }

    private static int port(String text, int colon) {
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            if (port < 1 || port > 65_535) {
                throw malformed(text);
            }
            return port;
        } catch (NumberFormatException e) {
            throw malformed(text, e);
        }
    }

    private static IllegalArgumentException malformed(String text) {
        return malformed(text, null);
    }

    private static IllegalArgumentException malformed(String text, NumberFormatException cause) {
        return new IllegalArgumentException(
                "'" + text + "' is not the address of a Redis server; write HOST:PORT with a port from 1 to 65535,"
                        + " or unix:/PATH",
                cause);
    }
}

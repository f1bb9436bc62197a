package io.slotkeeper.bus;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Parses, resolves and probes host names and {@code host:port} pairs. Methods may block on DNS lookups. */
final class HostAddress {
    /** Matches an IPv4 or IPv6 address followed by a port. */
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]+:[0-9]+|.*:.*:[0-9]+");

    private HostAddress() {}

    /** Resolves a host name to the IP address that Hazelcast needs to select its interface. */
    static String numeric(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException e) {
            throw new BusException("cannot resolve host " + host + " to bind to; use an address of this machine", e);
        }
    }

    /**
     * Checks that a port can be bound.
     *
     * @throws BusException if it cannot; the message names the port and the remedy
     */
    static void requireFree(String host, int port) {
        // Do not use a listening socket: a child process that is just starting would inherit it and hold the port
        // briefly.
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new BusException(
                    "cannot listen on cluster port " + host + ":" + port + " (" + e.getMessage()
                            + "); stop the process that uses it or choose another with --cluster-port",
                    e);
        }
    }

    /** Returns whether a TCP connection to {@code host:port} succeeds within {@code timeoutMillis}. */
    static boolean accepts(String hostAndPort, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(parse(hostAndPort), timeoutMillis);
            // If the port is in the ephemeral range, the socket may have connected to itself.
            return !socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress());
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Parses {@code host:port} and resolves the host.
     *
     * @throws BusException if the string is malformed
     */
    static InetSocketAddress parse(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        try {
            int port = Integer.parseInt(hostAndPort.substring(colon + 1));
            if (colon > 0 && port > 0 && port < 65_536) {
                return new InetSocketAddress(hostAndPort.substring(0, colon), port);
            }
        } catch (NumberFormatException e) {
            throw malformed(hostAndPort, e);
        }
        throw malformed(hostAndPort, null);
    }

    /**
     * Returns all addresses of a resolved host name in the same IP family. The other family would only name the same
     * hosts again.
     */
    static List<InetAddress> allOfSameFamily(InetSocketAddress resolved) {
        InetAddress first = resolved.getAddress();
        try {
            return Arrays.stream(InetAddress.getAllByName(resolved.getHostString()))
                    .filter(address -> address.getAddress().length == first.getAddress().length)
                    .toList();
        } catch (UnknownHostException e) {
            // The name has just stopped resolving.
            return List.of(first);
        }
    }

    /** Returns whether the host in {@code host:port} is an IP address, so that it does not depend on DNS. */
    static boolean isNumeric(String hostAndPort) {
        return NUMERIC.matcher(hostAndPort).matches();
    }

    private static BusException malformed(String hostAndPort, Throwable cause) {
        return new BusException("seed " + hostAndPort + " is not host:port, for example 127.0.0.1:5701", cause);
    }
}

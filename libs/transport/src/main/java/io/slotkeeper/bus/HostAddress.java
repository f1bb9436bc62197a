package io.slotkeeper.bus;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletionException;

/** Parses, resolves and probes host names and {@code host:port} pairs. Methods may block on the first lookup of a name. */
final class HostAddress {
    private HostAddress() {}

    /** Resolves a host name to the IP address that Hazelcast needs to select its interface. */
    static String numeric(String host) {
        try {
            return HostNames.SYSTEM.lookUp(host).join().get(0).getHostAddress();
        } catch (CompletionException e) {
            throw new BusException(
                    "cannot resolve host " + host + " to bind to; use an address of this machine", e.getCause());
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
     * Parses {@code host:port} and resolves the host, if possible.
     *
     * @throws BusException if the string is malformed
     */
    static InetSocketAddress parse(String hostAndPort) {
        InetSocketAddress address = split(hostAndPort);
        return HostNames.SYSTEM
                .lookUp(address.getHostString())
                .handle((all, unknown) -> all == null ? address : new InetSocketAddress(all.get(0), address.getPort()))
                .join();
    }

    /**
     * Parses {@code host:port} without a lookup.
     *
     * @throws BusException if the string is malformed
     */
    static InetSocketAddress split(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        String digits = hostAndPort.substring(colon + 1);
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
        if (colon < 1 || port < 1 || port > 65_535) {
            throw new BusException("seed " + hostAndPort + " is not host:port, for example 127.0.0.1:5701", null);
        }
        return InetSocketAddress.createUnresolved(hostAndPort.substring(0, colon), port);
    }

    /**
     * Thrown when the cluster bus cannot start with the given options. Retrying does not help until the cause in the
     * message is fixed.
     */
    private static final class BusException extends RuntimeException {
        BusException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}

package io.slotkeeper.local;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Picks ports for Redis nodes, such that both the port and its cluster bus port (port + 10000) are free. Thread-safe.
 *
 * <p>Ports come from 11000–22767, and their bus ports from 21000–32767. Both ranges are below Linux's ephemeral ports
 * (32768–60999), which an outgoing connection could take between the check and the start.
 *
 * <p>A port stays reserved against all processes on this host that use this class, until it is released or this JVM
 * exits. The reservation is a UDP socket on the same port, which does not interfere with TCP servers and leaves nothing
 * behind.
 */
public final class FreePorts {
    /** The offset from a node's port to its cluster bus port. */
    public static final int BUS_OFFSET = 10_000;

    private static final int FIRST = 11_000;
    private static final int LAST = 22_767;
    private static final int ATTEMPTS = 5_000;
    private static final Map<Integer, DatagramSocket> RESERVED = new HashMap<>();

    private FreePorts() {}

    /**
     * Reserves one port.
     *
     * @throws RedisProcessException if no free port is found
     */
    public static int reserve() {
        return reserveBlock(1);
    }

    /**
     * Reserves consecutive ports, each with its cluster bus port.
     *
     * @param size the number of ports, at least 1
     * @return the first port
     * @throws RedisProcessException if no such block is free
     */
    public static int reserveBlock(int size) {
        synchronized (RESERVED) {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                int first = ThreadLocalRandom.current().nextInt(FIRST, LAST - size + 2);
                if (tryReserve(withBusPorts(first, size).toArray())) {
                    return first;
                }
            }
        }
        throw new RedisProcessException(
                "Found no " + size + " consecutive free ports with free cluster bus ports (port + " + BUS_OFFSET
                        + ") in " + FIRST + "-" + LAST + " after " + ATTEMPTS
                        + " attempts. Stop the processes that use them, or specify ports explicitly.");
    }

    /** Reserves {@code count} ports, in no particular order. */
    public static List<Integer> reserve(int count) {
        return Stream.generate(FreePorts::reserve).limit(count).toList();
    }

    /** Reserves either all of these ports or none, and returns whether it succeeded. */
    private static boolean tryReserve(int[] ports) {
        Map<Integer, DatagramSocket> claims = new HashMap<>();
        for (int port : ports) {
            try {
                claims.put(port, new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            } catch (SocketException e) {
                // Another process has reserved the port. The next attempt tries other ports.
            }
            if (!claims.containsKey(port) || !isFree(port)) {
                claims.values().forEach(DatagramSocket::close);
                return false;
            }
        }
        RESERVED.putAll(claims);
        return true;
    }

    /** Releases a port. Does nothing if the port is not reserved. */
    public static void release(int port) {
        synchronized (RESERVED) {
            IntStream.of(port, port + BUS_OFFSET)
                    .mapToObj(RESERVED::remove)
                    .filter(Objects::nonNull)
                    .forEach(DatagramSocket::close);
        }
    }

    /** Returns whether this port of the loopback address is currently free. */
    public static boolean isFree(int port) {
        return isFree("127.0.0.1", port);
    }

    /** Returns whether this port of the given local address is currently free. */
    public static boolean isFree(String host, int port) {
        // Bind without listening. A child that another thread is forking inherits the socket, and a listening one would
        // block the port for that time.
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException e) {
            // A failed bind is the result, not an error.
            return false;
        }
    }

    private static IntStream withBusPorts(int first, int size) {
        return IntStream.range(first, first + size).flatMap(port -> IntStream.of(port, port + BUS_OFFSET));
    }
}

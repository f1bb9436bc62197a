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
 * Picks ports for Redis nodes: the port and its cluster bus port (port + 10000) are both free.
 *
 * <p>Ports come from 11000–22767, so that neither they nor their bus ports (21000–32767) lie in Linux's
 * range for outgoing connections (32768–60999), which could take one between the check and the start.
 * A port given out is not given out again, to any process of this host that asks here, until it is released or this JVM ends: the
 * reservation is a UDP socket at the same port, which disturbs no server and leaves nothing behind. Thread-safe.
 */
public final class FreePorts {
    /** What Redis adds to a node's port to get the port of its cluster bus. */
    public static final int BUS_OFFSET = 10_000;

    private static final int FIRST = 11_000;
    private static final int LAST = 22_767;
    private static final int ATTEMPTS = 5_000;
    private static final Map<Integer, DatagramSocket> RESERVED = new HashMap<>();

    private FreePorts() {}

    /**
     * Reserves one port.
     *
     * @throws RedisProcessException if no free one is found
     */
    public static int reserve() {
        return reserveBlock(1);
    }

    /**
     * Reserves consecutive ports, each like one of {@link #reserve()}.
     *
     * @param size how many, from 1
     * @return the first of them
     * @throws RedisProcessException if there is no such block
     */
    public static int reserveBlock(int size) {
        synchronized (RESERVED) {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                int first = ThreadLocalRandom.current().nextInt(FIRST, LAST - size + 2);
                if (claim(withBusPorts(first, size).toArray())) {
                    return first;
                }
            }
        }
        throw new RedisProcessException("No " + size + " consecutive free ports with p + " + BUS_OFFSET
                + " free too in " + FIRST + "-" + LAST + " after " + ATTEMPTS
                + " attempts. Stop what uses them, or name ports explicitly.");
    }

    /** Reserves {@code count} ports, in no particular order. */
    public static List<Integer> reserve(int count) {
        return Stream.generate(FreePorts::reserve).limit(count).toList();
    }

    /** All of these ports or none. */
    private static boolean claim(int[] ports) {
        Map<Integer, DatagramSocket> claims = new HashMap<>();
        for (int port : ports) {
            try {
                claims.put(port, new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            } catch (SocketException e) {
                // Somebody has it; the next attempt takes others.
            }
            if (!claims.containsKey(port) || !isFree(port)) {
                claims.values().forEach(DatagramSocket::close);
                return false;
            }
        }
        RESERVED.putAll(claims);
        return true;
    }

    /** Gives a port back; harmless for a port that was not reserved. */
    public static void release(int port) {
        synchronized (RESERVED) {
            IntStream.of(port, port + BUS_OFFSET)
                    .mapToObj(RESERVED::remove)
                    .filter(Objects::nonNull)
                    .forEach(DatagramSocket::close);
        }
    }

    /** Whether nothing listens on this port of the loopback address now. */
    public static boolean isFree(int port) {
        return isFree("127.0.0.1", port);
    }

    /** Whether nothing listens on this port of the given local address now. */
    public static boolean isFree(String host, int port) {
        // One that listened would take the port for as long as a process that another thread is starting holds it.
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException e) {
            // The failed bind is the answer, not an error.
            return false;
        }
    }

    private static IntStream withBusPorts(int first, int size) {
        return IntStream.range(first, first + size).flatMap(port -> IntStream.of(port, port + BUS_OFFSET));
    }
}

package io.slotkeeper.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * Inflates a server's memory without adding data that replicas would have to sync. It does so by sending large commands
 * and never completing them. Works only without password and TLS. Not thread-safe.
 */
public final class Ballast implements AutoCloseable {
    private static final int MIB = 1 << 20;
    /** Half of the largest argument that a server accepts. */
    private static final int MIB_PER_COMMAND = 256;

    private final List<Socket> connections = new ArrayList<>();

    private Ballast() {}

    /** Inflates a server by this many MiB. Blocks until all bytes are sent. */
    public static Ballast on(HostAndPort server, int mebibytes) {
        Ballast ballast = new Ballast();
        try {
            for (int left = mebibytes; left > 0; left -= MIB_PER_COMMAND) {
                ballast.beginCommand(server, Math.min(left, MIB_PER_COMMAND));
            }
            return ballast;
        } catch (IOException e) {
            ballast.close();
            throw new UncheckedIOException("Cannot send " + mebibytes + " MiB to " + server, e);
        }
    }

    private void beginCommand(HostAndPort server, int mebibytes) throws IOException {
        Socket connection = new Socket(server.getHost(), server.getPort());
        connections.add(connection);
        OutputStream out = connection.getOutputStream();
        out.write(("*2\r\n$4\r\nECHO\r\n$" + mebibytes * MIB + "\r\n").getBytes(StandardCharsets.US_ASCII));
        byte[] part = new byte[MIB];
        for (int i = 0; i < mebibytes; i++) {
            out.write(part);
        }
    }

    /** Closes the connections, so that a running server frees the memory. */
    @Override
    public void close() {
        try {
            for (Socket connection : connections) {
                connection.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

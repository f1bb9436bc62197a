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
 * Makes a server's process large without giving it data that replicas would have to copy: it holds commands that are never sent to
 * their end. For servers without password and TLS; used by one thread.
 */
public final class Ballast implements AutoCloseable {
    private static final int MIB = 1 << 20;
    /** Half of the largest argument that a server takes. */
    private static final int MIB_PER_COMMAND = 256;

    private final List<Socket> connections = new ArrayList<>();

    private Ballast() {}

    /** Blocks until so many MiB are sent. */
    public static Ballast on(HostAndPort server, int mebibytes) {
        Ballast ballast = new Ballast();
        try {
            for (int left = mebibytes; left > 0; left -= MIB_PER_COMMAND) {
                ballast.beginCommand(server, Math.min(left, MIB_PER_COMMAND));
            }
            return ballast;
        } catch (IOException e) {
            ballast.close();
            throw new UncheckedIOException(server + " does not take " + mebibytes + " MiB", e);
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

    /** A server that lives frees the memory. */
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

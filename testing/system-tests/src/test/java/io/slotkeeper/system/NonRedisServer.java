package io.slotkeeper.system;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP server that accepts connections but does not speak the Redis protocol. */
final class NonRedisServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NonRedisServer.class);

    private final ServerSocket listening;
    private final byte[] greeting;

    private NonRedisServer(byte[] greeting) throws IOException {
        this.listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.greeting = greeting;
        Thread thread = new Thread(this::serve, "strange-server");
        thread.setDaemon(true);
        thread.start();
    }

    /** Starts a server that speaks another protocol, and returns its port. */
    static int startSendingGarbage(List<AutoCloseable> opened) throws IOException {
        return add(opened, "SSH-2.0-OpenSSH_9.2\r\n\0\1\2\3garbage\r\n".getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Starts a server that closes every connection immediately, and returns its port. */
    static int startClosing(List<AutoCloseable> opened) throws IOException {
        return add(opened, new byte[0]);
    }

    private static int add(List<AutoCloseable> opened, byte[] greeting) throws IOException {
        NonRedisServer server = new NonRedisServer(greeting);
        opened.add(server);
        return server.listening.getLocalPort();
    }

    private void serve() {
        while (!listening.isClosed()) {
            try (Socket socket = listening.accept()) {
                socket.getOutputStream().write(greeting);
                socket.getOutputStream().flush();
                if (greeting.length > 0) {
                    // Read until the peer disconnects.
                    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            } catch (IOException e) {
                LOG.debug("The connection was closed by the peer or at the end of the test", e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}

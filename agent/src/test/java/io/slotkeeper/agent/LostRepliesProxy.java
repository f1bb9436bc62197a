package io.slotkeeper.agent;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards connections to a local port, and drops the replies on the first one. */
final class LostRepliesProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    LostRepliesProxy(int port) throws IOException {
        threads.execute(() -> accept(port));
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept(int port) {
        try {
            for (boolean first = true; !listener.isClosed(); first = false) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                forward(client, server.getOutputStream(), server);
                forward(server, first ? OutputStream.nullOutputStream() : client.getOutputStream(), client);
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void forward(Socket from, OutputStream to, Socket other) {
        threads.execute(() -> {
            try (from;
                    other) {
                from.getInputStream().transferTo(to);
            } catch (IOException closed) {
                // Either side may close the connection at any time.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}

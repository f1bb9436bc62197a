package io.slotkeeper.transfer.node;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** Registers the blocking calls on a node's socket as {@link Waits}, and names the node when one of them times out. */
final class WatchedSocket {
    private final ShardNode node;
    private final Waits waits;
    private final String response;
    private volatile boolean idle;

    interface Call<T> {
        T run() throws IOException;
    }

    WatchedSocket(ShardNode node, Waits waits) {
        this.node = node;
        this.waits = waits;
        this.response = node + " to respond";
    }

    /** Stops registering reads. */
    void expectIdleReads() {
        idle = true;
    }

    InputStream input(Socket socket) throws IOException {
        return new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return idle ? in.read(bytes, offset, length) : await(response, () -> in.read(bytes, offset, length));
            }
        };
    }

    OutputStream output(OutputStream timed) {
        return new FilterOutputStream(timed) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                await(response, () -> {
                    out.write(bytes, offset, length);
                    return length;
                });
            }
        };
    }

    Socket handshake(Call<Socket> handshake) throws IOException {
        return await(node + " to complete the TLS handshake", handshake);
    }

    private <T> T await(String subject, Call<T> call) throws IOException {
        Waits.Wait wait = waits.begin(subject);
        try {
            return call.run();
        } catch (SocketTimeoutException e) {
            throw (IOException) new SocketTimeoutException("timed out waiting for " + subject).initCause(e);
        } finally {
            wait.end();
        }
    }
}

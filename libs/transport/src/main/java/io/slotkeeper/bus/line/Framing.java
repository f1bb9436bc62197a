package io.slotkeeper.bus.line;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;

/** Cuts a connection into messages: four bytes of length, big-endian, and as many bytes. */
public final class Framing {
    private static final int HEADER = 4;

    private Framing() {}

    /** Hears every message on the socket's context; closes the connection when a length is impossible or above the longest, and when the handler fails. */
    public static void read(NetSocket socket, int longest, Handler<byte[]> messages) {
        socket.handler(new Reader(socket, longest, messages));
    }

    /** Sends one message, in order with those before. */
    public static void write(NetSocket socket, byte[] message) {
        socket.write(append(Buffer.buffer(HEADER + message.length), message));
    }

    /** Adds one message to those that are to be sent together. */
    static Buffer append(Buffer messages, byte[] message) {
        return messages.appendInt(message.length).appendBytes(message);
    }

    /** Copies each byte once; a {@code RecordParser} would make two buffers of every message first. */
    private static final class Reader implements Handler<Buffer> {
        private final NetSocket socket;
        private final int longest;
        private final Handler<byte[]> messages;
        /** The beginning of a message whose end has not come. */
        private Buffer begun = Buffer.buffer();

        private boolean refused;

        Reader(NetSocket socket, int longest, Handler<byte[]> messages) {
            this.socket = socket;
            this.longest = longest;
            this.messages = messages;
        }

        @Override
        public void handle(Buffer arrived) {
            if (refused) {
                return;
            }
            Buffer all = begun.length() == 0 ? arrived : begun.appendBuffer(arrived);
            List<byte[]> whole = new ArrayList<>();
            int at = 0;
            while (all.length() - at >= HEADER) {
                int length = all.getInt(at);
                refused = length <= 0 || length > longest;
                if (refused || length > all.length() - at - HEADER) {
                    break;
                }
                whole.add(all.getBytes(at + HEADER, at + HEADER + length));
                at += HEADER + length;
            }
            if (at > 0 || begun.length() == 0) {
                begun = all.getBuffer(at, all.length());
            }
            try {
                whole.forEach(messages::handle);
            } catch (RuntimeException e) {
                // The rest is lost, and whoever sent it counts on a connection that has no gap.
                refused = true;
                throw e;
            } finally {
                if (refused) {
                    socket.close();
                }
            }
        }
    }
}

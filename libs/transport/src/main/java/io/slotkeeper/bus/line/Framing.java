package io.slotkeeper.bus.line;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;

/** Splits a TCP stream into messages. Each message has a four-byte big-endian length prefix. */
public final class Framing {
    private static final int HEADER = 4;

    private Framing() {}

    /**
     * Delivers every message to the handler on the socket's context. Closes the connection if a length is not positive
     * or exceeds the maximum, or if the handler throws.
     */
    public static void read(NetSocket socket, int longest, Handler<byte[]> messages) {
        socket.handler(new Reader(socket, longest, messages));
    }

    /** Sends one message. Messages arrive in the order in which they are written. */
    public static void write(NetSocket socket, byte[] message) {
        socket.write(append(Buffer.buffer(HEADER + message.length), message));
    }

    /** Appends one message to a buffer of messages that are sent together. */
    static Buffer append(Buffer messages, byte[] message) {
        return messages.appendInt(message.length).appendBytes(message);
    }

    /** Copies each byte only once. A {@code RecordParser} would first create two buffers for every message. */
    private static final class Reader implements Handler<Buffer> {
        private final NetSocket socket;
        private final int longest;
        private final Handler<byte[]> messages;
        /** The received part of an incomplete message. */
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
                // Close the connection: the remaining messages are lost, and the sender relies on delivery without
                // gaps.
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

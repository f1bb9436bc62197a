package io.slotkeeper.bus.connection;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;

/** Splits a TCP stream into messages. Each message has a four-byte big-endian length prefix. */
public final class Framing {
    private static final int HEADER_BYTES = 4;

    private Framing() {}

    /**
     * Delivers every message to the handler on the socket's context. Closes the connection if a length is not positive
     * or exceeds the maximum, or if the handler throws.
     */
    public static void read(NetSocket socket, int maxLength, Handler<byte[]> messages) {
        socket.handler(new Reader(socket, maxLength, messages));
    }

    /** Sends one message. Messages arrive in the order in which they are written. */
    public static void write(NetSocket socket, byte[] message) {
        socket.write(append(Buffer.buffer(HEADER_BYTES + message.length), message));
    }

    /** Appends one message to a buffer of messages that are sent together. */
    static Buffer append(Buffer messages, byte[] message) {
        return messages.appendInt(message.length).appendBytes(message);
    }

    /** Copies each byte only once. A {@code RecordParser} would first create two buffers for every message. */
    private static final class Reader implements Handler<Buffer> {
        private final NetSocket socket;
        private final int maxLength;
        private final Handler<byte[]> messages;
        /** The received part of an incomplete message. */
        private Buffer partial = Buffer.buffer();

        private boolean failed;

        Reader(NetSocket socket, int maxLength, Handler<byte[]> messages) {
            this.socket = socket;
            this.maxLength = maxLength;
            this.messages = messages;
        }

        @Override
        public void handle(Buffer arrived) {
            if (failed) {
                return;
            }
            Buffer all = partial.length() == 0 ? arrived : partial.appendBuffer(arrived);
            List<byte[]> complete = new ArrayList<>();
            int offset = 0;
            while (all.length() - offset >= HEADER_BYTES) {
                int length = all.getInt(offset);
                failed = length <= 0 || length > maxLength;
                if (failed || length > all.length() - offset - HEADER_BYTES) {
                    break;
                }
                complete.add(all.getBytes(offset + HEADER_BYTES, offset + HEADER_BYTES + length));
                offset += HEADER_BYTES + length;
            }
            if (offset > 0 || partial.length() == 0) {
                partial = all.getBuffer(offset, all.length());
            }
            try {
                complete.forEach(messages::handle);
            } catch (RuntimeException e) {
                // Close the connection: the remaining messages are lost, and the sender relies on delivery without
                // gaps.
                failed = true;
                throw e;
            } finally {
                if (failed) {
                    socket.close();
                }
            }
        }
    }
}

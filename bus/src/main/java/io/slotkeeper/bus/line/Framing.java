package io.slotkeeper.bus.line;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;

/** Cuts a connection into messages: four bytes of length, big-endian, and as many bytes. */
public final class Framing {
    private static final int HEADER = 4;

    private Framing() {}

    /** Hears every message on the socket's context; closes the connection when a length is impossible or above the longest. */
    public static void read(NetSocket socket, int longest, Handler<byte[]> messages) {
        RecordParser parser = RecordParser.newFixed(HEADER);
        parser.handler(new Handler<>() {
            private boolean inBody;

            @Override
            public void handle(Buffer part) {
                if (inBody) {
                    inBody = false;
                    parser.fixedSizeMode(HEADER);
                    messages.handle(part.getBytes());
                    return;
                }
                int length = part.getInt(0);
                if (length <= 0 || length > longest) {
                    socket.close();
                    return;
                }
                inBody = true;
                parser.fixedSizeMode(length);
            }
        });
        socket.handler(parser);
    }

    /** Sends one message, in order with those before. */
    public static void write(NetSocket socket, byte[] message) {
        socket.write(append(Buffer.buffer(HEADER + message.length), message));
    }

    /** Adds one message to those that are to be sent together. */
    static Buffer append(Buffer messages, byte[] message) {
        return messages.appendInt(message.length).appendBytes(message);
    }
}

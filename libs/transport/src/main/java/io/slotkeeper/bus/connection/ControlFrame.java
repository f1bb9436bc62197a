package io.slotkeeper.bus.connection;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import java.nio.charset.StandardCharsets;

/**
 * One frame on a control connection.
 *
 * <pre>
 * kind       meaning                             address     number           body
 * GREETING   first frame of a connection         process ID                   wire format version
 * SERVES     the sender serves an address        address
 * SERVES_NO  the sender no longer serves it      address
 * MESSAGE    one-way message                     address     series ID, or 0  payload
 * QUESTION   request                             address     request ID       payload
 * ANSWER     successful reply                                request ID       payload
 * FAILURE    the request's handler failed                    request ID       error message
 * NO_HANDLER no handler serves the address                   request ID
 * ALIVE      keepalive
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared, and their bodies are not copied.
record ControlFrame(Kind kind, long number, String address, byte[] body) {
    /** The wire format version. It changes whenever the previous release could not read the frames. */
    static final byte[] FORMAT = {1};

    private static final byte[] EMPTY = {};
    /** The encoded keepalive frame. */
    static final byte[] ALIVE = withoutBody(Kind.ALIVE, "").encode();

    /** The frame kinds. They are sent by name, so they must never be renamed. */
    enum Kind {
        GREETING,
        SERVES,
        SERVES_NO,
        MESSAGE,
        QUESTION,
        ANSWER,
        FAILURE,
        NO_HANDLER,
        ALIVE
    }

    static ControlFrame withoutBody(Kind kind, String address) {
        return new ControlFrame(kind, 0, address, EMPTY);
    }

    static ControlFrame reply(Kind kind, long number, byte[] body) {
        return new ControlFrame(kind, number, "", body);
    }

    static ControlFrame noHandler(long number) {
        return reply(Kind.NO_HANDLER, number, EMPTY);
    }

    static ControlFrame failure(long number, String text) {
        return reply(Kind.FAILURE, number, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the error message of a {@link Kind#FAILURE}. */
    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    byte[] encode() {
        return new BinaryOutput()
                .putEnum(kind)
                .putLong(number)
                .putText(address)
                .putBytes(body)
                .toByteArray();
    }

    /**
     * Decodes a frame.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid frame
     */
    static ControlFrame decode(byte[] bytes) {
        return new BinaryInput(bytes)
                .getWhole(in -> new ControlFrame(in.getEnum(Kind.class), in.getLong(), in.getText(), in.getBytes()));
    }
}

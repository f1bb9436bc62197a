package io.slotkeeper.bus.line;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import java.nio.charset.StandardCharsets;

/**
 * What goes over a line.
 *
 * <pre>
 * GREETING  address: process id    body: format of the frames that follow
 * SERVES    address: served from now on
 * SERVES_NO address: served no more
 * MESSAGE   address, body          number: of its series, if it is of one
 * QUESTION  address, body          number: drawn by the asker
 * ANSWER    body                   number: of the question
 * FAILURE   body: text             number: of the question
 * NOBODY                           number: of a question that nobody here answers
 * ALIVE     nothing: the line is not silent
 * </pre>
 */
final class LineFrame {
    /** Changes when the release before could not read the frames. */
    static final byte[] FORMAT = {1};

    private static final byte[] NOTHING = {};
    /** Says that the sender is there. */
    static final byte[] ALIVE = about(Kind.ALIVE, "").encode();

    private final Kind kind;
    private final long number;
    private final String address;
    private final byte[] body;

    /**
     * Wraps its parts.
     *
     * @param number of a question and its answer, or of a series; else 0
     * @param address what it is for, may be empty
     */
    LineFrame(Kind kind, long number, String address, byte[] body) {
        this.kind = kind;
        this.number = number;
        this.address = address;
        this.body = body;
    }

    /** Known by their names on the wire. */
    enum Kind {
        GREETING,
        SERVES,
        SERVES_NO,
        MESSAGE,
        QUESTION,
        ANSWER,
        FAILURE,
        NOBODY,
        ALIVE
    }

    static LineFrame about(Kind kind, String address) {
        return new LineFrame(kind, 0, address, NOTHING);
    }

    static LineFrame reply(Kind kind, long number, byte[] body) {
        return new LineFrame(kind, number, "", body);
    }

    static LineFrame nobody(long number) {
        return reply(Kind.NOBODY, number, NOTHING);
    }

    static LineFrame failure(long number, String text) {
        return reply(Kind.FAILURE, number, text.getBytes(StandardCharsets.UTF_8));
    }

    Kind kind() {
        return kind;
    }

    long number() {
        return number;
    }

    String address() {
        return address;
    }

    /** Not to be changed. */
    byte[] body() {
        return body;
    }

    /** The body of a {@link Kind#FAILURE}. */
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
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are none
     */
    static LineFrame decode(byte[] bytes) {
        return new BinaryInput(bytes)
                .getWhole(in -> new LineFrame(in.getEnum(Kind.class), in.getLong(), in.getText(), in.getBytes()));
    }
}

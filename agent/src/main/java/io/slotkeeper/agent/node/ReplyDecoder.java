package io.slotkeeper.agent.node;

import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reads the answers of one connection, in version 2 of the protocol, from chunks of any size. For one thread. */
final class ReplyDecoder {
    /** As a server has it for the lines that it reads. */
    private static final int LONGEST_LINE = 64 * 1024;

    private static final int LINE_BREAK = 2;
    private static final byte[] NO_TEXT = {};

    private final long longestText;
    private final LongSupplier keptBytes;
    private final Consumer<NodeReply> replies;

    /** The innermost one first. */
    private final Deque<OpenArray> arrays = new ArrayDeque<>();

    private byte[] line = new byte[64];
    private int lineLength;

    private byte[] text = NO_TEXT;
    /** Bytes of the text, and of the line break after it, that are still to come. */
    private int textLeft;

    private static final class OpenArray {
        final List<NodeReply> elements = new ArrayList<>();
        long missing;
        long room;

        OpenArray(long size, long keptBytes) {
            missing = size;
            room = keptBytes;
        }

        void add(NodeReply element) {
            missing--;
            if (room > 0) {
                room -= element.bytes().length;
                elements.add(element);
            }
        }
    }

    /**
     * @param longestText in bytes; room for a text is taken before it comes
     * @param keptBytes of the answer that is coming, see {@link Request#keeping}
     * @param replies gets each answer when it is whole
     */
    ReplyDecoder(long longestText, LongSupplier keptBytes, Consumer<NodeReply> replies) {
        this.keptBytes = keptBytes;
        this.longestText = Math.min(longestText, Integer.MAX_VALUE - LINE_BREAK);
        this.replies = replies;
    }

    /**
     * Takes the next bytes.
     *
     * @throws ProtocolException if they are no answer, or one that is too long; nothing can be read afterwards
     */
    void read(byte[] data) throws ProtocolException {
        int at = 0;
        while (at < data.length) {
            at = textLeft > 0 ? readText(data, at) : readLine(data, at);
        }
    }

    private int readText(byte[] data, int from) {
        int count = Math.min(textLeft, data.length - from);
        int missing = textLeft - LINE_BREAK;
        if (missing > 0) {
            System.arraycopy(data, from, text, text.length - missing, Math.min(count, missing));
        }
        textLeft -= count;
        if (textLeft == 0) {
            byte[] whole = text;
            text = NO_TEXT;
            ended(NodeReply.of(whole));
        }
        return from + count;
    }

    private int readLine(byte[] data, int from) throws ProtocolException {
        // At once: another protocol may never end a line.
        if (lineLength == 0 && !isSign(data[from])) {
            throw malformed();
        }
        for (int at = from; at < data.length; at++) {
            if (data[at] == '\n') {
                lineEnded();
                return at + 1;
            }
            if (lineLength == line.length) {
                growLine();
            }
            line[lineLength++] = data[at];
        }
        return data.length;
    }

    private static boolean isSign(byte first) {
        return first == '$' || first == ':' || first == '+' || first == '*' || first == '-';
    }

    private void growLine() throws ProtocolException {
        if (line.length >= LONGEST_LINE) {
            throw malformed();
        }
        line = Arrays.copyOf(line, 2 * line.length);
    }

    private void lineEnded() throws ProtocolException {
        int end = lineLength - 1;
        lineLength = 0;
        if (line[end] != '\r') {
            throw malformed();
        }
        switch (line[0]) {
            case '$' -> beginText(length(end));
            case '*' -> beginArray(length(end));
            case '-' -> ended(NodeReply.error(new String(line, 1, end - 1, StandardCharsets.UTF_8)));
            default -> ended(NodeReply.of(Arrays.copyOfRange(line, 1, end)));
        }
    }

    /** -1 for nil. */
    private long length(int end) throws ProtocolException {
        if (end == 3 && line[1] == '-' && line[2] == '1') {
            return -1;
        }
        long length = 0;
        int at = 1;
        do {
            if (line[at] < '0' || line[at] > '9' || length > Integer.MAX_VALUE) {
                throw malformed();
            }
            length = 10 * length + (line[at] - '0');
        } while (++at < end);
        return length;
    }

    private void beginText(long length) throws ProtocolException {
        if (length > longestText) {
            throw new ProtocolException(
                    "an answer has " + length + " bytes, and the agent has room for " + longestText);
        } else if (length < 0) {
            ended(NodeReply.NIL);
        } else {
            text = new byte[(int) length];
            textLeft = text.length + LINE_BREAK;
        }
    }

    private void beginArray(long size) {
        if (size > 0) {
            arrays.push(new OpenArray(size, keptBytes.getAsLong()));
        } else {
            ended(size < 0 ? NodeReply.NIL : NodeReply.of(List.of()));
        }
    }

    private void ended(NodeReply element) {
        NodeReply reply = element;
        for (OpenArray array = arrays.peek(); array != null; array = arrays.peek()) {
            array.add(reply);
            if (array.missing > 0) {
                return;
            }
            reply = NodeReply.of(arrays.pop().elements);
        }
        replies.accept(reply);
    }

    private static ProtocolException malformed() {
        return new ProtocolException("what it says is no answer of Redis");
    }
}

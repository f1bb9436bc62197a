package io.slotkeeper.agent.node;

import io.slotkeeper.agent.node.RedisRequest.ReplyLimit;
import io.slotkeeper.resp.RespParser;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Decodes the RESP2 replies of one connection from chunks of any size. Not thread-safe. */
final class ReplyDecoder {
    private static final byte[] NO_TEXT = {};
    private static final String TYPE_PREFIXES = "$:+*-";

    private final RespParser parser = new RespParser();
    private final long maxBulkBytes;
    private final Supplier<ReplyLimit> limit;
    private final Consumer<NodeReply> replies;

    /** The incomplete arrays, innermost first. */
    private final Deque<OpenArray> arrays = new ArrayDeque<>();

    private byte[] text = NO_TEXT;
    private long bulkLength;
    /** The length of the bulk string or array that the last header line announced; -1 for nil. */
    private long length;

    private static final class OpenArray {
        final List<NodeReply> elements = new ArrayList<>();
        long missing;
        long bytesLeft;

        OpenArray(long size, long keptBytes) {
            missing = size;
            bytesLeft = keptBytes;
        }

        void add(NodeReply element) {
            missing--;
            if (bytesLeft > 0) {
                bytesLeft -= element.bytes().length;
                elements.add(element);
            }
        }
    }

    /**
     * Creates a decoder.
     *
     * @param maxBulkBytes the size limit of a bulk string in bytes; its buffer is allocated before the data arrives
     * @param limit supplies the limit of the next reply
     * @param replies receives each complete reply
     */
    ReplyDecoder(long maxBulkBytes, Supplier<ReplyLimit> limit, Consumer<NodeReply> replies) {
        this.limit = limit;
        this.maxBulkBytes = Math.min(maxBulkBytes, Integer.MAX_VALUE - 8);
        this.replies = replies;
    }

    /**
     * Decodes the next chunk.
     *
     * @throws ProtocolException if the bytes are not a valid reply or the reply is too long; the decoder is unusable
     *     afterwards
     */
    void read(byte[] data) throws ProtocolException {
        int at = 0;
        while (at < data.length) {
            int from = at;
            at = parse(data, from);
            switch (parser.token()) {
                case LINE -> onLine();
                case BULK_PART -> keep(data, from, at - from);
                case BULK_END -> endBulk();
                case NONE, BLANK -> {}
            }
        }
    }

    private int parse(byte[] data, int from) throws ProtocolException {
        try {
            int end = parser.parse(data, from);
            // Check the type before the line is complete, because another protocol may never end the line.
            if (TYPE_PREFIXES.indexOf(parser.kind()) < 0) {
                throw new IllegalArgumentException("unknown reply type");
            }
            length = parser.token() == RespParser.Token.LINE && isHeader() ? parser.length() : 0;
            return end;
        } catch (IllegalArgumentException e) {
            ProtocolException malformed = new ProtocolException("the server sent data that is not a Redis reply");
            malformed.initCause(e);
            throw malformed;
        }
    }

    private boolean isHeader() {
        return parser.kind() == '$' || parser.kind() == '*';
    }

    private void onLine() throws ProtocolException {
        switch (parser.kind()) {
            case '$' -> beginBulk();
            case '*' -> beginArray();
            case '-' -> onElement(NodeReply.error(parser.text()));
            default -> onElement(NodeReply.of(parser.bytes()));
        }
    }

    private void keep(byte[] data, int from, int count) {
        long position = bulkLength - parser.bulkLeft() - count;
        if (position < text.length) {
            System.arraycopy(data, from, text, (int) position, (int) Math.min(count, text.length - position));
        }
    }

    private void endBulk() {
        byte[] whole = text;
        text = NO_TEXT;
        onElement(NodeReply.of(whole));
    }

    private void beginBulk() throws ProtocolException {
        long kept = Math.min(length, limit.get().stringBytes());
        if (kept > maxBulkBytes) {
            throw new ProtocolException(
                    "a reply of " + length + " bytes exceeds the agent's limit of " + maxBulkBytes + " bytes");
        } else if (length < 0) {
            onElement(NodeReply.NIL);
        } else {
            bulkLength = length;
            text = new byte[(int) kept];
        }
    }

    private void beginArray() {
        if (length > 0) {
            arrays.push(new OpenArray(length, limit.get().arrayBytes()));
        } else {
            onElement(length < 0 ? NodeReply.NIL : NodeReply.of(List.of()));
        }
    }

    private void onElement(NodeReply element) {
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
}

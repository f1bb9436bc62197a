package io.slotkeeper.resp;

import java.util.Arrays;
import java.util.List;

/**
 * A reply to send to a Redis client, encoded by {@link ReplyEncoder}. Strings hold one byte per character (ISO 8859-1),
 * because keys and names may be binary.
 */
public sealed interface Reply {
    /** The {@code +OK} reply. */
    Reply OK = new Status("OK");

    /** The nil reply. */
    Reply NIL = new Nil();

    /** The nil reply of a command that otherwise returns an array. */
    Reply NIL_ARRAY = new NilArray();

    /** A simple string, such as {@code OK}. */
    record Status(String text) implements Reply {}

    /** An error: an upper-case code followed by a message. */
    record ErrorValue(String text) implements Reply {}

    /** An integer. */
    record IntegerReply(long value) implements Reply {}

    /** A bulk string. */
    record BulkString(String bytes) implements Reply {}

    /** Plain text, such as the reply to {@code INFO}. RESP2 encodes it as a bulk string. */
    record VerbatimText(String text) implements Reply {}

    /** Nil. */
    record Nil() implements Reply {}

    /** Nil in place of an array. Only RESP2 distinguishes it from {@link Nil}. */
    record NilArray() implements Reply {}

    /** An array. */
    record ArrayReply(List<Reply> items) implements Reply {
        public ArrayReply {
            items = List.copyOf(items);
        }
    }

    /** A map, as alternating names and values. RESP2 encodes it as an array. */
    record MapReply(List<Reply> namesAndValues) implements Reply {
        public MapReply {
            namesAndValues = List.copyOf(namesAndValues);
        }
    }

    /** A push message for a subscriber. RESP2 encodes it as an array. */
    record PushReply(List<Reply> items) implements Reply {
        public PushReply {
            items = List.copyOf(items);
        }
    }

    /** Returns an error. Control characters become spaces, so that user input cannot break the line. */
    static Reply error(String text) {
        return new ErrorValue(text.replaceAll("\\p{Cntrl}", " "));
    }

    static Reply number(long value) {
        return new IntegerReply(value);
    }

    static Reply text(String bytes) {
        return new BulkString(bytes);
    }

    static Reply items(Reply... items) {
        return new ArrayReply(Arrays.asList(items));
    }

    /** Returns an array of bulk strings. */
    static Reply texts(List<String> texts) {
        return new ArrayReply(texts.stream().map(Reply::text).toList());
    }

    /** Returns a map of bulk strings, from alternating names and values. */
    static Reply fields(String... namesAndValues) {
        return new MapReply(Arrays.stream(namesAndValues).map(Reply::text).toList());
    }
}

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
    Reply NOTHING = new Nothing();

    /** A simple string, such as {@code OK}. */
    record Status(String text) implements Reply {}

    /** An error: an upper-case code followed by a message. */
    record Problem(String text) implements Reply {}

    /** An integer. */
    record Whole(long value) implements Reply {}

    /** A bulk string. */
    record Text(String bytes) implements Reply {}

    /** Nil. */
    record Nothing() implements Reply {}

    /** An array. */
    record Items(List<Reply> items) implements Reply {
        public Items {
            items = List.copyOf(items);
        }
    }

    /** A map, as alternating names and values. RESP2 encodes it as an array. */
    record Fields(List<Reply> namesAndValues) implements Reply {
        public Fields {
            namesAndValues = List.copyOf(namesAndValues);
        }
    }

    /** A push message for a subscriber. RESP2 encodes it as an array. */
    record Event(List<Reply> items) implements Reply {
        public Event {
            items = List.copyOf(items);
        }
    }

    /** Returns an error. Control characters become spaces, so that user input cannot break the line. */
    static Reply problem(String text) {
        return new Problem(text.replaceAll("\\p{Cntrl}", " "));
    }

    static Reply number(long value) {
        return new Whole(value);
    }

    static Reply text(String bytes) {
        return new Text(bytes);
    }

    static Reply items(Reply... items) {
        return new Items(Arrays.asList(items));
    }

    /** Returns an array of bulk strings. */
    static Reply texts(List<String> texts) {
        return new Items(texts.stream().map(Reply::text).toList());
    }

    /** Returns a map of bulk strings, from alternating names and values. */
    static Reply fields(String... namesAndValues) {
        return new Fields(Arrays.stream(namesAndValues).map(Reply::text).toList());
    }
}

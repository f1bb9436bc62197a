package io.slotkeeper.resp;

import java.util.Arrays;
import java.util.List;

/**
 * An answer of a Redis server. Text stands for bytes, one character each (ISO 8859-1): keys and names need not be text.
 * {@link ReplyEncoder} writes it.
 */
public sealed interface Reply {
    /** What most commands say when all is well. */
    Reply OK = new Status("OK");

    /** There is nothing of the kind. */
    Reply NOTHING = new Nothing();

    /** One word that is no data, as {@code OK}. */
    record Status(String text) implements Reply {}

    /** A refusal: a code in capitals, and a sentence. */
    record Problem(String text) implements Reply {}

    /** A whole number. */
    record Whole(long value) implements Reply {}

    /** Data. */
    record Text(String bytes) implements Reply {}

    /** Null. */
    record Nothing() implements Reply {}

    /** An array. */
    record Items(List<Reply> items) implements Reply {
        public Items {
            items = List.copyOf(items);
        }
    }

    /** A map: names and values in turn. To clients that speak version 2 it is an array of them. */
    record Fields(List<Reply> namesAndValues) implements Reply {
        public Fields {
            namesAndValues = List.copyOf(namesAndValues);
        }
    }

    /** What a subscriber is told without asking. To clients that speak version 2 it is an array. */
    record Event(List<Reply> items) implements Reply {
        public Event {
            items = List.copyOf(items);
        }
    }

    /** A refusal in one line, whatever the user's words in it are. */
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

    /** An array of data. */
    static Reply texts(List<String> texts) {
        return new Items(texts.stream().map(Reply::text).toList());
    }

    /** A map of text to text: names and values in turn. */
    static Reply fields(String... namesAndValues) {
        return new Fields(Arrays.stream(namesAndValues).map(Reply::text).toList());
    }
}

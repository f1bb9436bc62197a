package io.slotkeeper.cli.dump;

import java.io.IOException;

/**
 * How long the value of a key is: a value says so only by its parts. What they mean does not matter, so a type that consists of the same
 * parts needs one more line here.
 */
enum ValueShape {
    TEXT(DumpInput::skipText),
    TEXTS(in -> times(in, DumpInput::skipText)),
    PAIRS(in -> times(in, each -> {
        each.skipText();
        each.skipText();
    })),
    /** Sorted set with scores as text. */
    OLD_SCORES(in -> times(in, each -> {
        each.skipText();
        int length = each.read();
        each.skip(length < 253 ? length : 0);
    })),
    SCORES(in -> times(in, each -> {
        each.skipText();
        each.skip(Double.BYTES);
    })),
    /** Nodes of a list, each with its kind. */
    NODES(in -> times(in, each -> {
        each.length();
        each.skipText();
    })),
    STREAM_1(in -> stream(in, 1)),
    STREAM_2(in -> stream(in, 2)),
    STREAM_3(in -> stream(in, 3)),
    STREAM_4(in -> stream(in, 4)),
    STREAM_5(in -> stream(in, 5)),
    ARRAY(ValueShape::array),
    /** Hash whose fields may expire, with the first time in front. */
    EXPIRING_PAIRS(in -> {
        in.skip(Long.BYTES);
        times(in, each -> {
            each.length();
            each.skipText();
            each.skipText();
        });
    }),
    /** The same, of few fields. */
    EXPIRING_TEXT(in -> {
        in.skip(Long.BYTES);
        in.skipText();
    }),
    /** Valkey's hash whose fields may expire. */
    PAIRS_WITH_TIMES(in -> times(in, each -> {
        each.skipText();
        each.skipText();
        each.skip(Long.BYTES);
    })),
    MODULE(in -> {
        in.length();
        module(in);
    });

    private static final int STREAM_ID = 16;

    private final Part whole;

    /** Passes over something. */
    private interface Part {
        void skip(DumpInput in) throws IOException;
    }

    ValueShape(Part whole) {
        this.whole = whole;
    }

    void skip(DumpInput in) throws IOException {
        whole.skip(in);
    }

    private static void times(DumpInput in, Part each) throws IOException {
        for (long left = in.length(); left > 0; left--) {
            each.skip(in);
        }
    }

    private static void lengths(DumpInput in, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            in.length();
        }
    }

    private static void stream(DumpInput in, int version) throws IOException {
        PAIRS.skip(in);
        // Entries and the last id; since the second version also the first one, the highest deleted one, and how many
        // there ever were.
        lengths(in, version >= 2 ? 8 : 3);
        times(in, group -> {
            group.skipText();
            lengths(group, version >= 2 ? 3 : 2);
            times(group, pending -> {
                pending.skip(STREAM_ID + Long.BYTES);
                pending.length();
            });
            times(group, consumer -> {
                consumer.skipText();
                consumer.skip(version >= 3 ? 2 * Long.BYTES : Long.BYTES);
                times(consumer, pending -> pending.skip(STREAM_ID));
            });
            if (version >= 5) {
                times(group, released -> released.skip(STREAM_ID));
            }
        });
        if (version >= 4) {
            lengths(in, 2);
            times(in, producer -> {
                producer.skipText();
                times(producer, message -> {
                    message.skipText();
                    lengths(message, 2);
                });
            });
            lengths(in, 2);
        }
    }

    /** Where the next element is to be inserted, if any was; then each with its index and its kind. */
    private static void array(DumpInput in) throws IOException {
        long elements = in.length();
        if (in.length() != 0) {
            in.length();
        }
        for (long left = elements; left > 0; left--) {
            in.length();
            long kind = in.length();
            switch ((int) kind) {
                case 0, 3 -> in.skipText();
                case 1, 2 -> in.skip(Long.BYTES);
                default -> throw in.damaged("an array's element of kind " + kind);
            }
        }
    }

    /** What a module has written, until it says that this was all. */
    static void module(DumpInput in) throws IOException {
        while (true) {
            long kind = in.length();
            if (kind == 0) {
                return;
            }
            switch ((int) kind) {
                case 1, 2 -> in.length();
                case 3 -> in.skip(Float.BYTES);
                case 4 -> in.skip(Double.BYTES);
                case 5 -> in.skipText();
                default -> throw in.damaged("a module's value of kind " + kind);
            }
        }
    }
}

package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.Set;

/** The layouts of serialized values. A value does not state its size, so finding its end means walking its parts. */
enum ValueShape {
    TEXT,
    TEXTS,
    PAIRS,
    /** A sorted set with scores as text. */
    OLD_SCORES,
    SCORES,
    /** The nodes of a list, each with its container kind. */
    NODES,
    STREAM_1(1),
    STREAM_2(2),
    STREAM_3(3),
    STREAM_4(4),
    STREAM_5(5),
    ARRAY,
    TTL_TABLE,
    TTL_TABLE_PRE_GA,
    TTL_LISTPACK,
    TTL_LISTPACK_PRE_GA,
    VALKEY_TTL_TABLE,
    /** Paths, each with the fields and values of a hash. */
    PATHS,
    TEMPLATE_LISTPACK,
    TEMPLATE_LISTPACK_REF,
    TEMPLATE_ARRAY,
    TEMPLATE_ARRAY_REF,
    MODULE;

    /** The container kind of a list node that holds one element as a string instead of a listpack. */
    static final int PLAIN_NODE = 1;

    /** Score lengths from here on stand for NaN and the infinities. */
    private static final int FIRST_SPECIAL_SCORE = 253;

    private final int streamEncoding;

    ValueShape() {
        this(0);
    }

    ValueShape(int streamEncoding) {
        this.streamEncoding = streamEncoding;
    }

    /** Returns the number of the encoding in {@link StreamLayout}, or 0 for values other than streams. */
    int streamEncoding() {
        return streamEncoding;
    }

    /** Skips one value and adds the features that it uses to the set. */
    void scan(RdbInput in, Set<ValueFeature> found) throws IOException {
        switch (this) {
            case TEXT -> in.skipText();
            case TEXTS, PAIRS, OLD_SCORES, SCORES, NODES, PATHS -> {
                for (long left = in.length(); left > 0; left--) {
                    element(in);
                }
            }
            case STREAM_1, STREAM_2, STREAM_3, STREAM_4, STREAM_5 ->
                new StreamLayout(in, streamEncoding, found, (since, from, to) -> {}).scan();
            case ARRAY -> array(in);
            case TTL_TABLE, TTL_TABLE_PRE_GA, TTL_LISTPACK, TTL_LISTPACK_PRE_GA, VALKEY_TTL_TABLE ->
                HashFields.scan(in, this, HashFields.collecting(found));
            case TEMPLATE_LISTPACK, TEMPLATE_LISTPACK_REF, TEMPLATE_ARRAY, TEMPLATE_ARRAY_REF ->
                new HashTemplates().read(in, this);
            case MODULE -> {
                in.number();
                module(in);
            }
        }
    }

    private void element(RdbInput in) throws IOException {
        if (this == NODES) {
            in.length();
        }
        in.skipText();
        switch (this) {
            case PAIRS -> in.skipText();
            case PATHS -> PAIRS.scan(in, Set.of());
            case SCORES -> in.skip(Double.BYTES);
            case OLD_SCORES -> {
                int length = in.read();
                in.skip(length < FIRST_SPECIAL_SCORE ? length : 0);
            }
            default -> {}
        }
    }

    /** Skips an array: the insert position, if there is one, and then each element with its index and its kind. */
    private static void array(RdbInput in) throws IOException {
        long elements = in.length();
        if (in.number() != 0) {
            in.number();
        }
        for (long left = elements; left > 0; left--) {
            in.number();
            long kind = in.length();
            switch ((int) kind) {
                case 0, 3 -> in.skipText();
                case 1, 2 -> in.skip(Long.BYTES);
                default -> throw in.damaged("an array element of kind " + kind);
            }
        }
    }

    /** Skips the data of a module up to its end marker. */
    static void module(RdbInput in) throws IOException {
        for (long kind = in.length(); kind != 0; kind = in.length()) {
            switch ((int) kind) {
                case 1, 2 -> in.number();
                case 3 -> in.skip(Float.BYTES);
                case 4 -> in.skip(Double.BYTES);
                case 5 -> in.skipText();
                default -> throw in.damaged("module data of kind " + kind);
            }
        }
    }
}

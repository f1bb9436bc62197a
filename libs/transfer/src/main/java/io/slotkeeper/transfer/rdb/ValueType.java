package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The value types of the RDB format.
 *
 * <p>Each type records the first RDB version that has it. {@code RESTORE} refuses a payload whose version is newer than
 * the server's own, so payloads are labelled with the earliest valid version. An older server then accepts every value
 * that it can read from a newer server's RDB, and Valkey accepts values from Redis.
 */
enum ValueType {
    STRING(0, 6),
    LIST(1, 6),
    SET(2, 6),
    ZSET(3, 6),
    HASH(4, 6),
    ZSET_2(5, 8),
    MODULE_2(7, 8),
    HASH_ZIPMAP(9, 6),
    LIST_ZIPLIST(10, 6),
    SET_INTSET(11, 6),
    ZSET_ZIPLIST(12, 6),
    HASH_ZIPLIST(13, 6),
    LIST_QUICKLIST(14, 7),
    STREAM(15, 9),
    HASH_LISTPACK(16, 10),
    ZSET_LISTPACK(17, 10),
    LIST_QUICKLIST_2(18, 10),
    STREAM_2(19, 10),
    SET_LISTPACK(20, 11),
    STREAM_3(21, 11),
    HASH_WITH_TIMES(22, Dialect.VALKEY),
    PATH_HASH(23, Dialect.VALKEY_9_2),
    /** Only the release candidates of Redis 7.4 wrote this type and the next. */
    HASH_METADATA_PRE_GA(22, 12),
    HASH_LISTPACK_EX_PRE_GA(23, 12),
    HASH_METADATA(24, 12),
    HASH_LISTPACK_EX(25, 12),
    STREAM_4(26, 13),
    STREAM_5(27, 14),
    ARRAY(28, 14),
    HASH_TEMPLATE_LISTPACK(29, HashTemplates.SINCE),
    HASH_TEMPLATE_LISTPACK_REF(30, HashTemplates.SINCE),
    HASH_TEMPLATE_ARRAY(31, HashTemplates.SINCE),
    HASH_TEMPLATE_ARRAY_REF(32, HashTemplates.SINCE);

    /** The RDB versions at which the formats of Redis and Valkey diverge. */
    static final class Dialect {
        /** The first version of Valkey's own format, in which new type numbers have other meanings. */
        static final int VALKEY = 80;

        static final int VALKEY_9_2 = 81;

        /** The last version that Redis and Valkey share. */
        static final int COMMON = 11;

        private Dialect() {}
    }

    /** The container kind of a list node that holds one element as a string instead of a listpack. */
    static final int PLAIN_NODE = 1;

    /** Score lengths from here on stand for NaN and the infinities. */
    private static final int FIRST_SPECIAL_SCORE = 253;

    private static final List<ValueType> STREAMS = List.of(STREAM, STREAM_2, STREAM_3, STREAM_4, STREAM_5);
    private static final ValueType[] IN_REDIS = byTag(false);
    private static final ValueType[] IN_VALKEY = byTag(true);

    private final int tag;
    private final int since;

    ValueType(int tag, int since) {
        this.tag = tag;
        this.since = since;
    }

    /** Returns the type with this tag in an RDB of this version, or empty if the type is newer than this program. */
    static Optional<ValueType> of(int tag, int version) {
        return Optional.ofNullable((isOfValkey(version) ? IN_VALKEY : IN_REDIS)[tag]);
    }

    private static ValueType[] byTag(boolean valkey) {
        ValueType[] types = new ValueType[1 << Byte.SIZE];
        for (ValueType type : values()) {
            if (type.since <= Dialect.COMMON || isOfValkey(type.since) == valkey) {
                types[type.tag] = type;
            }
        }
        return types;
    }

    static boolean isOfValkey(int version) {
        return version >= Dialect.VALKEY;
    }

    int tag() {
        return tag;
    }

    int since() {
        return since;
    }

    boolean isStream() {
        return streamEncoding() > 0;
    }

    boolean hasTemplate() {
        return switch (this) {
            case HASH_TEMPLATE_LISTPACK, HASH_TEMPLATE_LISTPACK_REF, HASH_TEMPLATE_ARRAY, HASH_TEMPLATE_ARRAY_REF ->
                true;
            default -> false;
        };
    }

    /** Returns the number of the encoding in {@link StreamLayout}, or 0 for values other than streams. */
    int streamEncoding() {
        return STREAMS.indexOf(this) + 1;
    }

    /**
     * Skips one value and adds the features that it uses to the set. A value does not state its size, so finding its end
     * means walking its parts.
     */
    void scan(RdbInput in, Set<ValueFeature> found) throws IOException {
        switch (this) {
            case STRING, HASH_ZIPMAP, LIST_ZIPLIST, SET_INTSET, ZSET_ZIPLIST, HASH_ZIPLIST -> in.skipText();
            case HASH_LISTPACK, ZSET_LISTPACK, SET_LISTPACK -> in.skipText();
            case LIST, SET, ZSET, HASH, ZSET_2, LIST_QUICKLIST, LIST_QUICKLIST_2, PATH_HASH -> {
                for (long left = in.length(); left > 0; left--) {
                    element(in);
                }
            }
            case STREAM, STREAM_2, STREAM_3, STREAM_4, STREAM_5 ->
                new StreamLayout(in, streamEncoding(), found, (since, from, to) -> {}).scan();
            case ARRAY -> array(in);
            case HASH_METADATA, HASH_METADATA_PRE_GA, HASH_LISTPACK_EX, HASH_LISTPACK_EX_PRE_GA, HASH_WITH_TIMES ->
                HashFields.scan(in, this, HashFields.collecting(found));
            case HASH_TEMPLATE_LISTPACK, HASH_TEMPLATE_LISTPACK_REF, HASH_TEMPLATE_ARRAY, HASH_TEMPLATE_ARRAY_REF ->
                new HashTemplates().read(in, this);
            case MODULE_2 -> {
                in.number();
                module(in);
            }
        }
    }

    private void element(RdbInput in) throws IOException {
        if (this == LIST_QUICKLIST_2) {
            // The container kind of the node.
            in.length();
        }
        in.skipText();
        switch (this) {
            case HASH -> in.skipText();
            case PATH_HASH -> HASH.scan(in, Set.of());
            case ZSET_2 -> in.skip(Double.BYTES);
            case ZSET -> {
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

package io.slotkeeper.transfer.rdb;

import java.util.Optional;

/**
 * The value types of the RDB format.
 *
 * <p>Each type records the first RDB version that has it. {@code RESTORE} refuses a payload whose version is newer than
 * the server's own, so payloads are labelled with the earliest valid version. An older server then accepts every value
 * that it can read from a newer server's RDB, and Valkey accepts values from Redis.
 */
enum ValueType {
    STRING(0, 6, ValueShape.TEXT),
    LIST(1, 6, ValueShape.TEXTS),
    SET(2, 6, ValueShape.TEXTS),
    ZSET(3, 6, ValueShape.OLD_SCORES),
    HASH(4, 6, ValueShape.PAIRS),
    ZSET_2(5, 8, ValueShape.SCORES),
    MODULE_2(7, 8, ValueShape.MODULE),
    HASH_ZIPMAP(9, 6, ValueShape.TEXT),
    LIST_ZIPLIST(10, 6, ValueShape.TEXT),
    SET_INTSET(11, 6, ValueShape.TEXT),
    ZSET_ZIPLIST(12, 6, ValueShape.TEXT),
    HASH_ZIPLIST(13, 6, ValueShape.TEXT),
    LIST_QUICKLIST(14, 7, ValueShape.TEXTS),
    STREAM(15, 9, ValueShape.STREAM_1),
    HASH_LISTPACK(16, 10, ValueShape.TEXT),
    ZSET_LISTPACK(17, 10, ValueShape.TEXT),
    LIST_QUICKLIST_2(18, 10, ValueShape.NODES),
    STREAM_2(19, 10, ValueShape.STREAM_2),
    SET_LISTPACK(20, 11, ValueShape.TEXT),
    STREAM_3(21, 11, ValueShape.STREAM_3),
    HASH_WITH_TIMES(22, Dialect.VALKEY, ValueShape.VALKEY_TTL_TABLE),
    PATH_HASH(23, Dialect.VALKEY_9_2, ValueShape.PATHS),
    /** Only the release candidates of Redis 7.4 wrote this type and the next. */
    HASH_METADATA_PRE_GA(22, 12, ValueShape.TTL_TABLE_PRE_GA),
    HASH_LISTPACK_EX_PRE_GA(23, 12, ValueShape.TTL_LISTPACK_PRE_GA),
    HASH_METADATA(24, 12, ValueShape.TTL_TABLE),
    HASH_LISTPACK_EX(25, 12, ValueShape.TTL_LISTPACK),
    STREAM_4(26, 13, ValueShape.STREAM_4),
    STREAM_5(27, 14, ValueShape.STREAM_5),
    ARRAY(28, 14, ValueShape.ARRAY),
    HASH_TEMPLATE_LISTPACK(29, HashTemplates.SINCE, ValueShape.TEMPLATE_LISTPACK),
    HASH_TEMPLATE_LISTPACK_REF(30, HashTemplates.SINCE, ValueShape.TEMPLATE_LISTPACK_REF),
    HASH_TEMPLATE_ARRAY(31, HashTemplates.SINCE, ValueShape.TEMPLATE_ARRAY),
    HASH_TEMPLATE_ARRAY_REF(32, HashTemplates.SINCE, ValueShape.TEMPLATE_ARRAY_REF);

    /** The RDB versions at which the formats of Redis and Valkey diverge. */
    static final class Dialect {
        /** The first version of Valkey's own format, in which new type numbers have other meanings. */
        static final int VALKEY = 80;

        static final int VALKEY_9_2 = 81;

        /** The last version that Redis and Valkey share. */
        static final int COMMON = 11;

        private Dialect() {}
    }

    private static final ValueType[] IN_REDIS = byTag(false);
    private static final ValueType[] IN_VALKEY = byTag(true);

    private final int tag;
    private final int since;
    private final ValueShape shape;

    ValueType(int tag, int since, ValueShape shape) {
        this.tag = tag;
        this.since = since;
        this.shape = shape;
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
        return shape.streamEncoding() > 0;
    }

    boolean hasTemplate() {
        return switch (shape) {
            case TEMPLATE_LISTPACK, TEMPLATE_LISTPACK_REF, TEMPLATE_ARRAY, TEMPLATE_ARRAY_REF -> true;
            default -> false;
        };
    }

    ValueShape shape() {
        return shape;
    }
}

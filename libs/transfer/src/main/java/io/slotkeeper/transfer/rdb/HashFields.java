package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;

/** Walks the fields of a hash in each of the encodings that can hold field TTLs. */
final class HashFields {
    static final long NO_TTL = -1;
    /** The latest expiry time that Redis accepts for a field, in the year 4199. Valkey has no such limit. */
    static final long LATEST_IN_REDIS = (1L << 46) - 1;

    interface Visitor {
        /**
         * Receives one field.
         *
         * @param nameAndValue writes both as RDB strings
         * @param expiresAtMillis since 1970, or {@link #NO_TTL}
         */
        void onField(Consumer<PayloadWriter> nameAndValue, long expiresAtMillis);
    }

    private HashFields() {}

    /** Returns a visitor that only records which features the hash uses. */
    static Visitor collecting(Set<ValueFeature> found) {
        return (nameAndValue, expiresAtMillis) -> {
            if (expiresAtMillis != NO_TTL) {
                found.add(ValueFeature.FIELD_TTL);
            }
            if (expiresAtMillis > LATEST_IN_REDIS) {
                found.add(ValueFeature.DISTANT_FIELD_TTL);
            }
        };
    }

    static void scan(RdbInput in, ValueType type, Visitor visitor) throws IOException {
        switch (type) {
            case HASH_WITH_TIMES -> valkeyTable(in, visitor);
            case HASH_METADATA -> redisTable(in, in.littleEndian(Long.BYTES) - 1, visitor);
            case HASH_METADATA_PRE_GA -> redisTable(in, 0, visitor);
            case HASH_LISTPACK_EX -> {
                // This earliest expiry time is only a hint: it may remain after HPERSIST.
                in.skip(Long.BYTES);
                listpack(in, visitor);
            }
            case HASH_LISTPACK_EX_PRE_GA -> listpack(in, visitor);
            default -> throw new IllegalArgumentException(type + " has no field TTLs");
        }
    }

    private static void valkeyTable(RdbInput in, Visitor visitor) throws IOException {
        for (long left = in.length(); left > 0; left--) {
            Consumer<PayloadWriter> nameAndValue = pair(in);
            visitor.onField(nameAndValue, in.littleEndian(Long.BYTES));
        }
    }

    /** Each field begins with its expiry time as an offset from the base, or with 0 if it has none. */
    private static void redisTable(RdbInput in, long base, Visitor visitor) throws IOException {
        for (long left = in.length(); left > 0; left--) {
            long offset = in.number();
            visitor.onField(pair(in), offset == 0 ? NO_TTL : base + offset);
        }
    }

    private static void listpack(RdbInput in, Visitor visitor) throws IOException {
        Listpack elements = new Listpack(in.text());
        while (elements.hasNext()) {
            byte[] name = elements.nextText();
            byte[] value = elements.nextText();
            long expiresAtMillis = elements.nextInteger();
            visitor.onField(
                    out -> {
                        out.text(name);
                        out.text(value);
                    },
                    expiresAtMillis == 0 ? NO_TTL : expiresAtMillis);
        }
    }

    private static Consumer<PayloadWriter> pair(RdbInput in) throws IOException {
        long from = in.position();
        in.skipText();
        in.skipText();
        long to = in.position();
        return out -> out.copy(from, to);
    }
}

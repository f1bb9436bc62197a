package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.EnumSet;

/** Rewrites a payload in another encoding of the same data type. {@link RdbDialect} chooses that encoding. */
final class PayloadConverter {
    private static final int LONGEST_SCORE = 252;

    private final RdbInput in;
    private final PayloadWriter out;
    /** Elements written so far. */
    private long count;
    /** A stream has been copied up to this position. */
    private long copied;

    private PayloadConverter(RdbInput in, PayloadWriter out) {
        this.in = in;
        this.out = out;
    }

    /** Returns a new, sealed payload with the same key metadata. */
    static byte[] convert(byte[] payload, DumpPayload.Header header, ValueType target) throws IOException {
        int version = DumpPayload.earliestVersion(target, header.hasKeyMetadata());
        long earliestExpiry = target == ValueType.HASH_METADATA ? earliestExpiry(payload, header) : 0;
        ValueType source = header.type();
        return PayloadWriter.write(payload, version, out -> {
            out.copy(0, header.typeIndex());
            out.put(target.tag());
            PayloadConverter converter = new PayloadConverter(header.value(payload), out);
            if (source.isStream()) {
                converter.stream(source, target);
            } else if (source.hasTemplate()) {
                new HashTemplates().read(converter.in, source).writeTo(out);
            } else {
                converter.collection(source, target, earliestExpiry);
            }
        });
    }

    private void stream(ValueType source, ValueType target) throws IOException {
        copied = in.position();
        StreamLayout.SectionListener omitNewer = (since, from, to) -> {
            if (since > target.streamEncoding()) {
                out.copy(copied, from);
                copied = to;
            }
        };
        new StreamLayout(in, source.streamEncoding(), EnumSet.noneOf(ValueFeature.class), omitNewer).scan();
        out.copy(copied, in.position());
    }

    private void collection(ValueType source, ValueType target, long earliestExpiry) throws IOException {
        if (target == ValueType.HASH_METADATA) {
            out.millis(earliestExpiry);
        }
        long countPosition = out.reserveCount();
        switch (source) {
            case SET_LISTPACK -> unpack(1);
            case HASH_LISTPACK -> unpack(2);
            case ZSET_LISTPACK -> sortedSet();
            case LIST_QUICKLIST_2 -> list();
            default -> hashWithTtls(source, target, earliestExpiry);
        }
        out.fillCount(countPosition, count);
    }

    private void unpack(int stringsPerElement) throws IOException {
        for (Listpack elements = new Listpack(in.text()); elements.hasNext(); count++) {
            for (int i = 0; i < stringsPerElement; i++) {
                out.text(elements.nextText());
            }
        }
    }

    /** Converts a sorted set. The scores stay text, so the target parses exactly what the source would have parsed. */
    private void sortedSet() throws IOException {
        for (Listpack elements = new Listpack(in.text()); elements.hasNext(); count++) {
            out.text(elements.nextText());
            byte[] score = elements.nextText();
            if (score.length > LONGEST_SCORE) {
                throw in.damaged("a score of " + score.length + " bytes");
            }
            out.put(score.length);
            out.put(score);
        }
    }

    private void list() throws IOException {
        for (long nodes = in.length(); nodes > 0; nodes--) {
            if (in.length() == ValueType.PLAIN_NODE) {
                long from = in.position();
                in.skipText();
                out.copy(from, in.position());
                count++;
            } else {
                unpack(1);
            }
        }
    }

    private void hashWithTtls(ValueType source, ValueType target, long earliestExpiry) throws IOException {
        HashFields.scan(in, source, (nameAndValue, expiresAt) -> {
            if (target == ValueType.HASH_METADATA) {
                out.length(expiresAt == HashFields.NO_TTL ? 0 : inRedisRange(expiresAt) - earliestExpiry + 1);
            }
            nameAndValue.accept(out);
            if (target == ValueType.HASH_WITH_TIMES) {
                out.millis(expiresAt);
            }
            count++;
        });
    }

    private static long earliestExpiry(byte[] payload, DumpPayload.Header header) throws IOException {
        long[] earliest = {HashFields.LATEST_IN_REDIS};
        HashFields.scan(header.value(payload), header.type(), (nameAndValue, expiresAt) -> {
            if (expiresAt != HashFields.NO_TTL) {
                earliest[0] = Math.min(earliest[0], inRedisRange(expiresAt));
            }
        });
        return earliest[0];
    }

    /** Clamps an expiry time to the range of Redis. Redis reads 0 as no TTL, while Valkey reads it as expired. */
    private static long inRedisRange(long expiresAt) {
        return Math.clamp(expiresAt, 1, HashFields.LATEST_IN_REDIS);
    }
}

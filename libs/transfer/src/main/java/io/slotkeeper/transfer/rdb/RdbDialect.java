package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The encodings that a server loads with {@code RESTORE}, and the conversion of other encodings to these. Immutable and
 * thread-safe.
 *
 * <pre>
 * value                        converted to                            impossible if
 * stream                       the newest encoding the server loads    entries were released with XNACK
 * hash with field TTLs         the other product's encoding            the server has no field TTLs
 * such a hash, no TTL left     a plain hash
 * hash with a template         a plain hash
 * listpack, quicklist          a plain set, hash, sorted set or list
 * array, path hash, metadata   (no conversion)
 * </pre>
 *
 * <p>A stream keeps its entries, IDs, groups, consumers and pending entries. It loses the statistics that the server
 * does not have, and the state of idempotent producers, which is useless on a server that rejects {@code XADD IDMP}.
 * Released entries prevent the conversion: they are pending without a consumer, and dropping them would lose messages.
 *
 * @param redisVersion the highest RDB version of Redis that the server loads; Valkey loads up to 11
 * @param valkeyVersion the highest RDB version of Valkey (80 and above) that the server loads; 0 for none
 * @param padding the form of listpacks that the server can read
 */
public record RdbDialect(int redisVersion, int valkeyVersion, ListpackPadding padding) {
    private static final Pattern REDIS = versionField("redis_version");
    private static final Pattern VALKEY = versionField("valkey_version");

    private record Release(int major, int minor, int rdbVersion, ListpackPadding padding) {}

    /** The releases that changed the format, newest first. */
    private static final List<Release> REDIS_RELEASES = List.of(
            new Release(8, 10, 15, ListpackPadding.COMPACT),
            new Release(8, 8, 14, ListpackPadding.COMPACT),
            new Release(8, 6, 13, ListpackPadding.UNKNOWN),
            new Release(7, 4, 12, ListpackPadding.UNKNOWN),
            new Release(7, 2, 11, ListpackPadding.UNKNOWN),
            new Release(7, 0, 10, ListpackPadding.PADDED),
            new Release(5, 0, 9, ListpackPadding.PADDED),
            new Release(4, 0, 8, ListpackPadding.PADDED),
            new Release(3, 2, 7, ListpackPadding.PADDED),
            new Release(0, 0, 6, ListpackPadding.PADDED));

    private static final List<Release> VALKEY_RELEASES = List.of(
            new Release(9, 2, ValueType.Dialect.VALKEY_9_2, ListpackPadding.COMPACT),
            new Release(9, 1, ValueType.Dialect.VALKEY, ListpackPadding.COMPACT),
            new Release(9, 0, ValueType.Dialect.VALKEY, ListpackPadding.UNKNOWN),
            new Release(0, 0, 0, ListpackPadding.UNKNOWN));

    private static final List<ValueType> STREAMS_NEWEST_FIRST =
            List.of(ValueType.STREAM_4, ValueType.STREAM_3, ValueType.STREAM_2, ValueType.STREAM);

    private static Pattern versionField(String name) {
        return Pattern.compile("^" + name + ":([0-9]{1,5})\\.([0-9]{1,5})", Pattern.MULTILINE);
    }

    /**
     * Returns the dialect of a server. A release that is newer than this program counts as the newest known release.
     *
     * @param infoServer the reply to {@code INFO server}
     * @throws IllegalArgumentException if the reply contains no version
     */
    public static RdbDialect of(String infoServer) {
        Matcher valkey = VALKEY.matcher(infoServer);
        if (valkey.find()) {
            Release release = find(valkey, VALKEY_RELEASES);
            return new RdbDialect(ValueType.Dialect.COMMON, release.rdbVersion(), release.padding());
        }
        Matcher redis = REDIS.matcher(infoServer);
        if (!redis.find()) {
            throw new IllegalArgumentException("INFO server has no redis_version");
        }
        Release release = find(redis, REDIS_RELEASES);
        return new RdbDialect(release.rdbVersion(), 0, release.padding());
    }

    private static Release find(Matcher version, List<Release> releases) {
        int major = Integer.parseInt(version.group(1));
        int minor = Integer.parseInt(version.group(2));
        return releases.stream()
                .filter(known -> major > known.major() || (major == known.major() && minor >= known.minor()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the encodings that both servers load. Redis 7.4 and Valkey 9 have no common encoding for field TTLs. */
    public RdbDialect commonWith(RdbDialect other) {
        return new RdbDialect(
                Math.min(redisVersion, other.redisVersion),
                Math.min(valkeyVersion, other.valkeyVersion),
                padding == other.padding ? padding : ListpackPadding.UNKNOWN);
    }

    /**
     * Returns why the key cannot be converted for this server; empty if it can be, or needs no conversion. The key
     * needs no payload.
     */
    public Optional<String> obstacle(RdbKey key) {
        return obstacle(key.type(), key.features());
    }

    private Optional<String> obstacle(ValueType type, Set<ValueFeature> features) {
        if (features.contains(ValueFeature.KEY_METADATA) && !loads(KeyMetadata.SINCE)) {
            return Optional.of("keys with module metadata need Redis 8.6");
        }
        if (loads(type.since()) || substitute(type, features).isPresent()) {
            return Optional.empty();
        }
        if (features.contains(ValueFeature.RELEASED_ENTRIES)) {
            return Optional.of("streams with entries released by XNACK need Redis 8.8");
        }
        if (features.contains(ValueFeature.FIELD_TTL)) {
            return Optional.of("hashes with field TTLs need Redis 7.4 or Valkey 9");
        }
        return Optional.of(
                switch (type) {
                    case ARRAY -> "arrays need Redis 8.8";
                    case PATH_HASH -> "path hashes need Valkey 9.2";
                    default -> "values of RDB type " + type.tag() + " need Redis 5";
                });
    }

    /**
     * Returns what the conversion of the key drops; empty if it drops nothing, or if there is an obstacle. The key
     * needs no payload.
     */
    public Optional<String> loss(RdbKey key) {
        if (loads(key.type().since()) || obstacle(key).isPresent()) {
            return Optional.empty();
        }
        if (key.features().contains(ValueFeature.IDEMPOTENT_PRODUCERS) && !loads(ValueType.STREAM_4.since())) {
            return Optional.of("the deduplication state of idempotent stream producers");
        }
        if (key.features().contains(ValueFeature.DISTANT_FIELD_TTL) && !loads(ValueType.HASH_WITH_TIMES.since())) {
            return Optional.of("the part of hash field TTLs beyond the year 4199");
        }
        return Optional.empty();
    }

    /**
     * Returns a payload that this server loads: the same array if it can read the value as it is, else a converted copy. A payload that has an
     * obstacle, an unknown type or damage is returned unchanged, so {@code RESTORE} rejects it.
     *
     * @param payload from {@link RdbReader} or {@code DUMP}. If only the RDB version of a {@code DUMP} reply is too high, its trailer is
     *     rewritten in place, as by {@link DumpPayload#portable}.
     */
    public byte[] adapt(byte[] payload) {
        try {
            Optional<DumpPayload.Header> header = DumpPayload.header(payload);
            return header.isPresent() ? adapt(payload, header.get()) : payload;
        } catch (IOException malformed) {
            // RESTORE rejects the payload, and the caller reports that with the name of the key.
            return payload;
        }
    }

    private byte[] adapt(byte[] payload, DumpPayload.Header header) throws IOException {
        if (header.hasKeyMetadata() && !loads(KeyMetadata.SINCE)) {
            return payload;
        }
        if (loads(header.type().since())) {
            byte[] loadable = ListpackRepadder.repad(payload, header, padding);
            return loads(DumpPayload.version(loadable)) ? loadable : DumpPayload.portable(loadable);
        }
        Set<ValueFeature> features = EnumSet.noneOf(ValueFeature.class);
        RdbInput value = header.value(payload);
        header.type().scan(value, features);
        Optional<ValueType> target = substitute(header.type(), features);
        // Bytes after the value would be state that this program does not know and would drop.
        boolean understood = value.position() == payload.length - DumpPayload.TRAILER;
        if (!understood || target.isEmpty()) {
            return payload;
        }
        byte[] converted = PayloadConverter.convert(payload, header, target.get());
        return ListpackRepadder.repad(converted, new DumpPayload.Header(target.get(), header.typeIndex()), padding);
    }

    /** Returns the best alternative encoding of a value that this server loads. */
    private Optional<ValueType> substitute(ValueType type, Set<ValueFeature> features) {
        List<ValueType> candidates = switch (type) {
            case STREAM_2, STREAM_3, STREAM_4, STREAM_5 ->
                features.contains(ValueFeature.RELEASED_ENTRIES) ? List.of() : STREAMS_NEWEST_FIRST;
            case HASH_WITH_TIMES, HASH_METADATA, HASH_METADATA_PRE_GA, HASH_LISTPACK_EX, HASH_LISTPACK_EX_PRE_GA ->
                features.contains(ValueFeature.FIELD_TTL)
                        ? List.of(ValueType.HASH_METADATA, ValueType.HASH_WITH_TIMES)
                        : List.of(ValueType.HASH);
            case HASH_LISTPACK, HASH_TEMPLATE_LISTPACK, HASH_TEMPLATE_ARRAY -> List.of(ValueType.HASH);
            case SET_LISTPACK -> List.of(ValueType.SET);
            case ZSET_LISTPACK -> List.of(ValueType.ZSET);
            case LIST_QUICKLIST_2 -> List.of(ValueType.LIST);
            default -> List.of();
        };
        return candidates.stream().filter(candidate -> loads(candidate.since())).findFirst();
    }

    private boolean loads(int version) {
        return version <= (ValueType.isOfValkey(version) ? valkeyVersion : redisVersion);
    }
}

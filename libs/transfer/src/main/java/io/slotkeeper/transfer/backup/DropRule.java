package io.slotkeeper.transfer.backup;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the data has dropped sharply between two backups: in keys or in size, as a whole or in a shard with the same
 * slots. Small amounts do not count, unless all keys are gone.
 *
 * @param maxPercent the largest drop that is normal; 100 turns the rule off
 */
public record DropRule(int maxPercent) {
    /** The loss of one of three shards exceeds this. */
    public static final DropRule DEFAULT = new DropRule(30);

    private static final long MIN_KEYS = 10;
    private static final long MIN_BYTES = 16 << 10;

    /** Returns the drop as a clause, if it is sharp. */
    Optional<String> between(Manifest before, Manifest after) {
        Stream<Optional<String>> totals = Stream.of(
                keys("", before.keys().orElse(null), after.keys().orElse(null)),
                bytes("", before.bytes(), after.bytes()));
        Stream<Optional<String>> shards = before.dumps().stream()
                .flatMap(old -> after
                        .dumpOf(old.shard())
                        .filter(now -> now.slots().equals(old.slots()))
                        .stream()
                        .flatMap(now -> Stream.of(
                                keys(" of shard " + old.shard(), old.keys(), now.keys())
                                        .filter(text -> old.keys() - now.keys() >= MIN_KEYS),
                                bytes(" of shard " + old.shard(), old.bytes(), now.bytes()))));
        return Stream.concat(totals, shards).flatMap(Optional::stream).findFirst();
    }

    private Optional<String> keys(String scope, Long before, Long after) {
        return before != null && after != null && isSharp(before, after, after == 0 ? 1 : MIN_KEYS)
                ? Optional.of("the keys" + scope + " fell from " + before + " to " + after)
                : Optional.empty();
    }

    private Optional<String> bytes(String scope, long before, long after) {
        return isSharp(before, after, MIN_BYTES)
                ? Optional.of("the size" + scope + " fell from " + before / 1024 + " KiB to " + after / 1024 + " KiB")
                : Optional.empty();
    }

    private boolean isSharp(long before, long after, long minLoss) {
        return before - after >= minLoss && (before - after) * 100 > before * maxPercent;
    }
}

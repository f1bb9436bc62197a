package io.slotkeeper.cli.importer;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Keys that are too large to be copied whole after every change. Once it is known at which offset of the stream the cluster's copy was true, the
 * commands behind that are passed on.
 *
 * <p>Only keys that never expire: one that ends in the cluster a moment before a late command prolongs it would be lost.
 */
final class LargeKeys {
    private static final int LARGE = 64 * 1024;
    private static final long UNKNOWN = -1;
    private static final Set<String> TIMES = Set.of(
            "EXPIRE", "EXPIREAT", "GETEX", "PERSIST", "PEXPIRE", "PEXPIREAT", "PSETEX", "RESTORE", "SET", "SETEX");

    private final Map<SourceKey, Long> offsets = new HashMap<>();

    static boolean concernsTime(List<byte[]> command) {
        return TIMES.contains(new String(command.get(0), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT));
    }

    /** Takes note of what a key held. */
    void seen(SourceKey key, KeyState state) {
        if (state.payload().length >= LARGE && state.expiresAtMillis() == 0) {
            offsets.put(key, UNKNOWN);
        } else {
            offsets.remove(key);
        }
    }

    /** Whether it has to be read with its offset. */
    boolean contains(SourceKey key) {
        return offsets.containsKey(key);
    }

    /** The cluster's copy is as the key was at this offset. */
    void copiedAt(SourceKey key, long offset) {
        offsets.computeIfPresent(key, (each, before) -> offset);
    }

    boolean takesCommands(SourceKey key) {
        return offsets.getOrDefault(key, UNKNOWN) != UNKNOWN;
    }

    /** Whether the copy has a command in it that ends at this offset. */
    boolean holdsAlready(SourceKey key, long position) {
        return position <= offsets.getOrDefault(key, UNKNOWN);
    }

    /** No copy counts any more: all keys were deleted, or the offsets are those of another stream. */
    void clear() {
        offsets.clear();
    }

    void forget(SourceKey key) {
        offsets.remove(key);
    }
}

package io.slotkeeper.cli.backup;

import java.util.function.Predicate;

/** Makes {@link KeyPattern} usable from other packages. */
public final class KeyPatterns {
    private KeyPatterns() {}

    /** Returns a test for key names. */
    public static Predicate<byte[]> matcher(String pattern) {
        return new KeyPattern(pattern)::matches;
    }
}

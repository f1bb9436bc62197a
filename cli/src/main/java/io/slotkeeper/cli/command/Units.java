package io.slotkeeper.cli.command;

import java.util.Locale;

/** Formats counts, sizes and durations with their units. */
final class Units {
    private static final long STEP = 1024;

    private Units() {}

    /** Formats a count of a noun whose plural ends in s, as {@code 1 key} or {@code 2 keys}. */
    static String count(long count, String noun) {
        return count(count, noun, noun + "s");
    }

    /** Formats a count as {@code 1 library} or {@code 2 libraries}. */
    static String count(long count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }

    /** Formats a size as {@code 12 B} or {@code 3.4 MiB}. A negative value means unknown and becomes {@code -}. */
    static String bytes(long bytes) {
        if (bytes < 0) {
            return "-";
        }
        if (bytes < STEP) {
            return bytes + " B";
        }
        double value = bytes;
        String unit = "";
        for (String next : new String[] {"KiB", "MiB", "GiB", "TiB"}) {
            if (value < STEP) {
                break;
            }
            value /= STEP;
            unit = next;
        }
        return String.format(Locale.ROOT, "%.1f %s", value, unit);
    }

    /**
     * Formats milliseconds as {@code 120 ms} or {@code 3.4 s}. A negative value means unknown and becomes {@code -}.
     */
    static String millis(long millis) {
        if (millis < 0) {
            return "-";
        }
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }

    /** Formats milliseconds as {@code 1.4 ms}. */
    static String exactMillis(double millis) {
        return String.format(Locale.ROOT, "%.1f ms", millis);
    }
}

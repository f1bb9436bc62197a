package io.slotkeeper.bench.report;

import java.util.Locale;

/** Formats the factor by which Slotkeeper is faster than another system. */
public final class Ratio {
    private static final int WHOLE_FROM = 100;

    private Ratio() {}

    /**
     * Formats a ratio, for example {@code 1840}, {@code 12.4} or {@code 0.87}; {@code inf} if Slotkeeper's time is
     * zero.
     */
    public static String text(double ratio) {
        if (Double.isInfinite(ratio) || Double.isNaN(ratio)) {
            return "inf";
        }
        return String.format(Locale.ROOT, ratio >= WHOLE_FROM ? "%.0f" : ratio >= 10 ? "%.1f" : "%.2f", ratio);
    }
}

package io.slotkeeper.blackbox.plan;

import java.util.Locale;

/** Spells constants as the command line and the results do. */
public final class Names {
    private Names() {}

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package io.slotkeeper.core.map;

import java.util.Locale;

/** An enum whose constants have a name in the APIs and in user output. */
public interface Labeled {
    String name();

    /** Returns the name in lower case and with dashes, such as {@code failing-over}. */
    default String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

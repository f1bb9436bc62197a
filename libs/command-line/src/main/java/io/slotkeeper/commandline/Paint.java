package io.slotkeeper.commandline;

import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** Wraps text in ANSI colour codes. Markup inside the text is not interpreted. */
public final class Paint {
    private Paint() {}

    /** Returns the text, coloured if {@code ansi} is enabled. */
    public static String apply(Ansi ansi, io.slotkeeper.commandline.Style style, String text) {
        if (!ansi.enabled() || style.markup().isEmpty() || text.isEmpty()) {
            return text;
        }
        IStyle[] styles = Style.parse(style.markup());
        return Style.on(styles) + text + Style.off(styles);
    }
}

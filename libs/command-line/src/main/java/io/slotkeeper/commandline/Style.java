package io.slotkeeper.commandline;

import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;

/** The styles of terminal text. Each maps to a colour in picocli's markup. */
public enum Style {
    PLAIN(""),
    HEADING("bold"),
    GOOD("green"),
    WARNING("yellow"),
    BAD("red"),
    FAINT("faint");

    private final String markup;

    Style(String markup) {
        this.markup = markup;
    }

    /** Returns the text, coloured if {@code ansi} is enabled. Markup inside the text is not interpreted. */
    String paint(Ansi ansi, String text) {
        if (!ansi.enabled() || markup.isEmpty() || text.isEmpty()) {
            return text;
        }
        IStyle[] styles = Ansi.Style.parse(markup);
        return Ansi.Style.on(styles) + text + Ansi.Style.off(styles);
    }
}

package io.slotkeeper.commandline;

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

    String markup() {
        return markup;
    }
}

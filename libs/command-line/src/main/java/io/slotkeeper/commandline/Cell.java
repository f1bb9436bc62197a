package io.slotkeeper.commandline;

/**
 * A table cell.
 *
 * @param text the text without colours. Control characters become {@code ?}, so that a name cannot inject terminal
 *     escape sequences
 * @param style the style, which determines the colour
 */
public record Cell(String text, Style style) {
    /** Replaces control characters. */
    public Cell {
        text = text.replaceAll("\\p{Cntrl}", "?");
    }

    /** Returns a plain cell. */
    public static Cell of(Object value) {
        return new Cell(String.valueOf(value), Style.PLAIN);
    }

    /** Returns a styled cell. */
    public static Cell of(Object value, Style style) {
        return new Cell(String.valueOf(value), style);
    }
}

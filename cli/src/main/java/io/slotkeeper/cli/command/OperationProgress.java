package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Shows the progress of an operation. On a terminal it redraws a progress bar. On any output it prints a message when
 * the operation is waiting for something.
 */
final class OperationProgress implements AutoCloseable {
    private static final int LONGEST_BAR = 30;
    private static final int SHORTEST_BAR = 10;
    /** The width of the bar's brackets and the space after them. */
    private static final int FRAME = 3;
    /**
     * How many consecutive polls must return a waiting reason before it is printed. Brief waits between nodes are
     * normal.
     */
    private static final int LASTING = 3;

    private final Terminal terminal;
    private final boolean barWanted;
    private final IntSupplier columns;
    private boolean barShown;
    private String seen = "";
    private int timesSeen;
    private String told = "";

    /**
     * Creates the display without printing anything.
     *
     * @param barWanted whether to draw a bar if the output is a terminal
     * @param columns supplies the terminal width before each redraw
     */
    OperationProgress(Terminal terminal, boolean barWanted, IntSupplier columns) {
        this.terminal = terminal;
        this.barWanted = barWanted && terminal.ansi().enabled();
        this.columns = columns;
    }

    /** Updates the display with the operation's current state. */
    void show(JsonNode operation) {
        if (!operation.hasNonNull("endedAt")) {
            tellWhy(OperationView.why(operation));
        }
        JsonNode progress = operation.path("progress");
        if (barWanted && progress.path("slots").asInt() > 0) {
            // Some terminals wrap as soon as the last column is written.
            terminal.block("\r" + line(progress, columns.getAsInt() - 1) + "\u001b[K");
            barShown = true;
        }
    }

    private void tellWhy(String why) {
        timesSeen = why.equals(seen) ? timesSeen + 1 : 1;
        seen = why;
        if (timesSeen == LASTING && !why.isEmpty() && !why.equals(told)) {
            told = why;
            message(why);
        }
    }

    /** Prints a message above the bar. */
    void message(String text) {
        if (barShown) {
            terminal.block("\r\u001b[K");
            barShown = false;
        }
        terminal.message(text);
    }

    /** Returns the bar followed by as many stats as fit. The bar shrinks to make room for them. */
    private static String line(JsonNode progress, int width) {
        List<String> figures = new ArrayList<>(OperationView.figures(progress));
        while (figures.size() > 1 && String.join(", ", figures).length() + FRAME + SHORTEST_BAR > width) {
            figures.remove(figures.size() - 1);
        }
        String text = String.join(", ", figures);
        int bar = Math.max(0, Math.min(LONGEST_BAR, width - FRAME - text.length()));
        int settled = progress.path("slotsDone").asInt()
                + progress.path("slotsSkipped").asInt();
        int filled = bar * settled / progress.path("slots").asInt();
        String line = "[" + "#".repeat(filled) + ".".repeat(bar - filled) + "] " + text;
        return line.substring(0, Math.min(line.length(), Math.max(0, width)));
    }

    /** Leaves the bar on the screen and moves to the next line. */
    @Override
    public void close() {
        if (barShown) {
            terminal.line("");
            barShown = false;
        }
    }
}

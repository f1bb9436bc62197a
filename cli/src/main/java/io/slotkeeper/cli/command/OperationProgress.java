package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Shows how an operation gets on: on a terminal one line that is written over, and everywhere a message for whatever it
 * waits for.
 */
final class OperationProgress implements AutoCloseable {
    private static final int LONGEST_BAR = 30;
    private static final int SHORTEST_BAR = 10;
    /** The brackets of the bar and the blank behind it. */
    private static final int FRAME = 3;
    /** Nodes wait for each other for moments all the time; only what several looks in a row have seen is told. */
    private static final int LASTING = 3;

    private final Terminal terminal;
    private final boolean barWanted;
    private final IntSupplier columns;
    private boolean barShown;
    private String seen = "";
    private int timesSeen;
    private String told = "";

    /**
     * Shows nothing yet.
     *
     * @param barWanted whether there may be a bar, if this is a terminal
     * @param columns of the terminal, asked before each time that the bar is drawn
     */
    OperationProgress(Terminal terminal, boolean barWanted, IntSupplier columns) {
        this.terminal = terminal;
        this.barWanted = barWanted && terminal.ansi().enabled();
        this.columns = columns;
    }

    /** The operation as it is now. */
    void show(JsonNode operation) {
        if (!operation.hasNonNull("endedAt")) {
            tellWhy(OperationView.why(operation));
        }
        JsonNode progress = operation.path("progress");
        if (barWanted && progress.path("slots").asInt() > 0) {
            // Some terminals begin a new line once the last column is written.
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

    /** As many of the figures as there is room for, behind a bar that gives way to them. */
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

    /** Leaves the bar as it is; what is printed next begins below it. */
    @Override
    public void close() {
        if (barShown) {
            terminal.line("");
            barShown = false;
        }
    }
}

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
    private static final int MAX_BAR_WIDTH = 30;
    private static final int MIN_BAR_WIDTH = 10;
    /** The width of the bar's brackets and the space after them. */
    private static final int BAR_FRAME_WIDTH = 3;
    /**
     * How many consecutive polls must return a waiting reason before it is printed. Brief waits between nodes are
     * normal.
     */
    private static final int MIN_POLLS_TO_REPORT = 3;

    private final Terminal terminal;
    private final boolean barEnabled;
    private final IntSupplier columns;
    private boolean barShown;
    private String lastReason = "";
    private int timesRepeated;
    private String printedReason = "";

    /**
     * Creates the display without printing anything.
     *
     * @param barEnabled whether to draw a bar if the output is a terminal
     * @param columns supplies the terminal width before each redraw
     */
    OperationProgress(Terminal terminal, boolean barEnabled, IntSupplier columns) {
        this.terminal = terminal;
        this.barEnabled = barEnabled && terminal.ansi().enabled();
        this.columns = columns;
    }

    /** Updates the display with the operation's current state. */
    void show(JsonNode operation) {
        if (!operation.hasNonNull("endedAt")) {
            printPersistentReason(OperationView.statusReason(operation));
        }
        JsonNode progress = operation.path("progress");
        if (barEnabled && progress.path("slots").asInt() > 0) {
            // Some terminals wrap as soon as the last column is written.
            terminal.block("\r" + line(progress, columns.getAsInt() - 1) + "\u001b[K");
            barShown = true;
        }
    }

    private void printPersistentReason(String reason) {
        timesRepeated = reason.equals(lastReason) ? timesRepeated + 1 : 1;
        lastReason = reason;
        if (timesRepeated == MIN_POLLS_TO_REPORT && !reason.isEmpty() && !reason.equals(printedReason)) {
            printedReason = reason;
            message(reason);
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
        List<String> stats = new ArrayList<>(OperationView.progressStats(progress));
        while (stats.size() > 1 && String.join(", ", stats).length() + BAR_FRAME_WIDTH + MIN_BAR_WIDTH > width) {
            stats.remove(stats.size() - 1);
        }
        String text = String.join(", ", stats);
        int bar = Math.max(0, Math.min(MAX_BAR_WIDTH, width - BAR_FRAME_WIDTH - text.length()));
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

package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.command.HistoryView;
import io.slotkeeper.cli.command.NodesView;
import io.slotkeeper.cli.command.StatusView;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jline.terminal.Size;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the shards, nodes and latest events, and redraws them in place below the earlier output. Not thread-safe. */
final class LiveView {
    private static final Logger LOG = LoggerFactory.getLogger(LiveView.class);
    private static final long REFRESH_MILLIS = 500;
    private static final int HISTORY_EVENTS = 8;
    /** Wide enough to keep every event on one line. The screen shows the beginning of that line. */
    private static final int HISTORY_WIDTH = 1000;
    /** Two empty lines between the sections, plus the cursor's line. */
    private static final int RESERVED_LINES = 3;

    private final CoordinatorClient client;
    private final QuickstartConsole console;
    private final org.jline.terminal.Terminal screen;
    private final Display display;

    private LiveView(CoordinatorClient client, QuickstartConsole console, org.jline.terminal.Terminal screen) {
        this.client = client;
        this.console = console;
        this.screen = screen;
        this.display = new Display(screen, false);
    }

    /** Redraws the view until the stop signal arrives. Returns false immediately if the output is not a terminal. */
    static boolean open(CoordinatorClient client, QuickstartConsole console, StopSignal signal) {
        try (org.jline.terminal.Terminal screen = TerminalBuilder.builder()
                .system(true)
                .systemOutput(TerminalBuilder.SystemOutput.SysOut)
                .dumb(true)
                .nativeSignals(false)
                .build()) {
            if (screen.getType().startsWith(org.jline.terminal.Terminal.TYPE_DUMB)) {
                return false;
            }
            console.live(true);
            new LiveView(client, console, screen).drawUntil(signal);
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot show the live view on this terminal", e);
            return false;
        } finally {
            console.live(false);
        }
    }

    private void drawUntil(StopSignal signal) {
        Size last = null;
        while (!signal.isStopped()) {
            Size size = screen.getSize();
            if (size.getColumns() > 0 && size.getRows() > 0) {
                if (!size.equals(last)) {
                    clear();
                    last = size;
                }
                display.resize(size);
                display.update(fit(lines(size), size), 0);
            }
            pause(signal);
        }
        display.update(List.of(), 0);
    }

    /** Clears the view after a resize, because the terminal has moved the old content. */
    private void clear() {
        display.reset();
        screen.puts(InfoCmp.Capability.carriage_return);
        screen.puts(InfoCmp.Capability.clr_eos);
    }

    /** Cuts off the lines and columns that do not fit the screen. */
    private static List<AttributedString> fit(List<String> lines, Size size) {
        return lines.stream()
                .limit(Math.max(1, size.getRows() - 1L))
                .map(line -> AttributedString.fromAnsi(line).columnSubSequence(0, size.getColumns()))
                .toList();
    }

    /** Returns the current cluster state, followed by as many events as fit, newest last. */
    private List<String> lines(Size size) {
        List<String> lines = new ArrayList<>(List.of(""));
        List<String> history = new ArrayList<>();
        try {
            addCluster(lines, size.getColumns());
            JsonNode entries = Json.parse(client.get("/v1/history?limit=" + HISTORY_EVENTS));
            history.addAll(rows(HistoryView.brief(entries), HISTORY_WIDTH));
        } catch (CommandFailure e) {
            lines.add(e.getMessage());
        }
        List<String> messages = console.recent();
        int room = size.getRows() - lines.size() - messages.size() - RESERVED_LINES;
        // The history needs room for at least the heading and one event.
        if (history.size() > 1 && room > 1) {
            lines.add("");
            lines.add(history.get(0));
            lines.addAll(history.subList(Math.max(1, history.size() - room + 1), history.size()));
        }
        if (!messages.isEmpty()) {
            lines.add("");
            lines.addAll(messages);
        }
        return lines;
    }

    private void addCluster(List<String> lines, int columns) {
        JsonNode status = Json.parse(client.get("/v1/status"));
        int width = Math.min(columns, Table.MAX_WIDTH);
        StatusView.summary(console.terminal(), status, width).lines().forEach(lines::add);
        lines.addAll(rows(StatusView.shards(status), width));
        lines.add("");
        lines.addAll(rows(NodesView.table(Json.parse(client.get("/v1/nodes"))), width));
    }

    private List<String> rows(Table table, int width) {
        return table.render(console.terminal().ansi(), width).lines().toList();
    }

    private static void pause(StopSignal signal) {
        try {
            signal.received().get(REFRESH_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The normal case: no stop signal arrived, so it is time to redraw.
            LOG.trace("refresh", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a stop signal cannot fail", e);
        }
    }
}

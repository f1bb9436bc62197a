package io.slotkeeper.cli.quickstart;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.slotkeeper.cli.output.LogLine;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prints the quickstart's messages, or buffers them for the live view while that is open. Thread-safe. */
final class QuickstartConsole {
    private static final Logger LOG = LoggerFactory.getLogger(QuickstartConsole.class);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final int MAX_RECENT_LINES = 5;

    private final Terminal terminal;
    private final Deque<String> recent = new ArrayDeque<>();
    private boolean live;

    QuickstartConsole(Terminal terminal) {
        this.terminal = terminal;
    }

    Terminal terminal() {
        return terminal;
    }

    /** Logs a message, and prints it with a timestamp. */
    synchronized void log(String text) {
        LOG.info("{}", text);
        line(terminal.paint(Style.FAINT, TIME.format(LocalTime.now(ZoneId.systemDefault()))) + "  " + text);
    }

    /** Prints a line unchanged, or buffers it while the live view is open. */
    synchronized void line(String text) {
        if (live) {
            recent.addLast(text);
            if (recent.size() > MAX_RECENT_LINES) {
                recent.removeFirst();
            }
        } else {
            terminal.line(text);
        }
    }

    /** Switches between buffering lines for the live view and printing them. */
    synchronized void live(boolean open) {
        live = open;
    }

    /** Returns the last few buffered lines. */
    synchronized List<String> recent() {
        return List.copyOf(recent);
    }

    /** Appends all further log output to {@code slotkeeper.log} in the directory. */
    static void logTo(Path directory) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
            FileAppender<ILoggingEvent> file = new FileAppender<>();
            file.setContext(context);
            file.setName("file");
            file.setFile(directory.resolve("slotkeeper.log").toString());
            file.setEncoder(LogLine.encoder(context));
            file.start();
            root.detachAndStopAllAppenders();
            root.addAppender(file);
        }
    }
}

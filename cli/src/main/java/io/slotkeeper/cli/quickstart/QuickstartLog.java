package io.slotkeeper.cli.quickstart;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.slotkeeper.cli.output.LogLine;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Redirects the log of a quickstart from the screen to a file. */
final class QuickstartLog {
    private QuickstartLog() {}

    /** Appends all further log output to {@code slotkeeper.log} in the directory. */
    static void writeTo(Path directory) {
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

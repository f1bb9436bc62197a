package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.util.List;

/**
 * The result of a check.
 *
 * @param topic what was checked, such as {@code ports}
 * @param text one or two sentences, with the remedy if there is a problem
 */
public record Finding(Level level, String topic, String text) {
    /** Only a failure changes the exit code. */
    public enum Level {
        OK,
        WARN,
        FAIL
    }

    static Finding ok(String topic, String text) {
        return new Finding(Level.OK, topic, text);
    }

    static Finding warn(String topic, String text) {
        return new Finding(Level.WARN, topic, text);
    }

    static Finding fail(String topic, String text) {
        return new Finding(Level.FAIL, topic, text);
    }

    public static boolean anyFailed(List<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.level == Level.FAIL);
    }

    public void print(Terminal terminal) {
        Style style = level == Level.OK ? Style.GOOD : level == Level.WARN ? Style.WARNING : Style.BAD;
        terminal.line(terminal.paint(style, String.format("%-4s", level)) + String.format("  %-10s  %s", topic, text));
    }
}

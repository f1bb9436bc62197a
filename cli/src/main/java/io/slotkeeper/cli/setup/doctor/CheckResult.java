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
public record CheckResult(Level level, String topic, String text) {
    /** Only a failure changes the exit code. */
    public enum Level {
        OK,
        WARN,
        FAIL
    }

    static CheckResult ok(String topic, String text) {
        return new CheckResult(Level.OK, topic, text);
    }

    static CheckResult warn(String topic, String text) {
        return new CheckResult(Level.WARN, topic, text);
    }

    static CheckResult fail(String topic, String text) {
        return new CheckResult(Level.FAIL, topic, text);
    }

    public static boolean anyFailed(List<CheckResult> findings) {
        return findings.stream().anyMatch(finding -> finding.level == Level.FAIL);
    }

    public void print(Terminal terminal) {
        Style style = level == Level.OK ? Style.GOOD : level == Level.WARN ? Style.WARNING : Style.BAD;
        terminal.line(terminal.paint(style, String.format("%-4s", level)) + String.format("  %-10s  %s", topic, text));
    }
}

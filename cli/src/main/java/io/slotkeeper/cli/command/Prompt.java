package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import org.jline.terminal.TerminalBuilder;

/** Asks the user for a confirmation. */
final class Prompt {
    private Prompt() {}

    /** Shows the question, and returns whether the answer is yes. */
    static boolean confirms(Terminal terminal, String question) {
        terminal.message(question);
        return readConfirmation().strip().equals("yes");
    }

    /**
     * Returns whether a terminal is attached. {@code System.console()} cannot be used, because it is never null since
     * JDK 22.
     */
    static boolean isInteractive() {
        try (org.jline.terminal.Terminal screen =
                TerminalBuilder.builder().system(true).dumb(true).build()) {
            return !screen.getType().startsWith(org.jline.terminal.Terminal.TYPE_DUMB);
        } catch (IOException e) {
            return false;
        }
    }

    private static String readConfirmation() {
        try {
            String line = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine();
            return line == null ? "" : line;
        } catch (IOException e) {
            return "";
        }
    }
}

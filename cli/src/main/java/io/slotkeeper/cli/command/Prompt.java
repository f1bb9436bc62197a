package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.Terminal;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.Optional;

/** Asks the user for a confirmation. */
final class Prompt {
    private Prompt() {}

    /** Shows the question, and returns whether the answer is yes. */
    static boolean confirms(Terminal terminal, String question) {
        terminal.message(question);
        return readConfirmation().strip().equals("yes");
    }

    /** Returns whether a terminal is attached. */
    static boolean isInteractive() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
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

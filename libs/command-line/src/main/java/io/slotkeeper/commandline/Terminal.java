package io.slotkeeper.commandline;

import java.io.PrintWriter;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The output streams of a command.
 *
 * @param out the stream for results
 * @param err the stream for messages
 * @param ansi whether to use colours; enabled on a terminal unless NO_COLOR is set
 */
public record Terminal(PrintWriter out, PrintWriter err, Ansi ansi) {
    /** Returns the terminal of a running command. */
    public static Terminal of(CommandSpec command) {
        var commandLine = command.commandLine();
        return new Terminal(
                commandLine.getOut(),
                commandLine.getErr(),
                commandLine.getColorScheme().ansi());
    }

    /** Prints one result line and flushes. */
    public void line(String text) {
        out.println(text);
        out.flush();
    }

    /** Prints a block of complete result lines and flushes. */
    public void block(String text) {
        out.print(text);
        out.flush();
    }

    /** Prints one line to standard error and flushes. */
    public void message(String text) {
        err.println(text);
        err.flush();
    }

    /** Returns the text in the colour of the style. */
    public String paint(Style style, String text) {
        return style.paint(ansi, text);
    }
}

package io.slotkeeper.system;

import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import picocli.CommandLine;

/** The exit code and output of a client command that ran in this JVM. */
record CommandRun(int code, String out, String err) {
    static CommandRun of(Map<String, String> environment, String... args) {
        Cli cli = Cli.of(environment, new DefaultLauncher(), args);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        cli.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        return new CommandRun(cli.execute(args), out.toString(), err.toString());
    }

    static CommandRun of(String... args) {
        return of(Map.of(), args);
    }
}

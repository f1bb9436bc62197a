package io.slotkeeper.cli;

import io.slotkeeper.cli.process.AgentSettings;
import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.cli.process.HostAgentSettings;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** The exit code and the output of a command. */
public record CommandRun(int code, String out, String err) {
    /** Runs a command with an environment and without colours. */
    public static CommandRun of(Map<String, String> environment, String... args) {
        Cli cli = Cli.of(environment, new RefusingLauncher(), args);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine commandLine = cli.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        int code = cli.execute(args);
        commandLine.getOut().flush();
        commandLine.getErr().flush();
        return new CommandRun(code, out.toString(), err.toString());
    }

    /** Runs a command with an empty environment and without colours. */
    public static CommandRun of(String... args) {
        return of(Map.of(), args);
    }

    /** Fails every start with the settings as the exception message, so that tests can read the settings. */
    private static final class RefusingLauncher implements ProcessLauncher {
        @Override
        public StartingServer startHostAgent(HostAgentSettings settings) {
            throw new AssertionError("no host agent may start");
        }

        @Override
        public StartingServer startCoordinator(CoordinatorSettings settings) {
            return failed(settings);
        }

        @Override
        public StartingServer startAgent(AgentSettings settings) {
            return failed(settings);
        }

        @Override
        public StartingServer startAgents(List<AgentSettings> settings) {
            return failed(settings);
        }

        private static StartingServer failed(Object settings) {
            return StartingServer.of(CompletableFuture.failedFuture(new IllegalStateException(settings.toString())));
        }
    }
}

package io.slotkeeper.cli;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.coordinator.CoordinatorOptions;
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

    /** Fails every start with the options as the exception message, so that tests can read them. */
    private static final class RefusingLauncher implements ProcessLauncher {
        @Override
        public StartingServer startCoordinator(CoordinatorOptions options) {
            return failed(options);
        }

        @Override
        public StartingServer startAgents(BusOptions member, List<AgentOptions> agents) {
            return failed(member + " " + agents);
        }

        private static StartingServer failed(Object options) {
            return new StartingServer(
                    CompletableFuture.failedFuture(new IllegalStateException(options.toString())), () -> {});
        }
    }
}

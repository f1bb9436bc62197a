package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that asks a coordinator and prints the answer. */
abstract class ClientCommand implements Callable<Integer> {
    /** A leader that is just being elected may take this long before it starts on a request. */
    static final Duration ANSWER_SLACK = Duration.ofSeconds(15);

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 200;

    @Spec
    CommandSpec spec;

    @Mixin
    StandardOptions standard;

    @Mixin
    ClientOptions clientOptions;

    @Mixin
    OutputOptions output;

    @Override
    public final Integer call() {
        run(clientOptions.client(), Terminal.of(spec));
        return 0;
    }

    /** Asks and prints. */
    abstract void run(CoordinatorClient client, Terminal terminal);

    /** What a coordinator says beside its answer goes where it does not mix with that. */
    static void warn(Terminal terminal, JsonNode answer) {
        Json.elements(answer.path("warnings"))
                .forEach(warning -> terminal.message("Warning: " + Json.text(warning.path("text"))));
    }

    /** Milliseconds of a time for which a node may stand still or its writes may wait. */
    final long millis(String flag, Duration value) {
        if (value.compareTo(SHORTEST) < 0 || value.compareTo(LONGEST) > 0) {
            throw new ParameterException(
                    spec.commandLine(), flag + " is " + value.toMillis() + " ms; it must be 100ms to 60s.");
        }
        return value.toMillis();
    }

    /** Waits before the coordinator is asked again. */
    static void pause(String ifInterrupted) {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, ifInterrupted, e);
        }
    }
}

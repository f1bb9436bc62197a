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

/** Base class of commands that send a request to a coordinator and print the response. */
abstract class ClientCommand implements Callable<Integer> {
    /** Added to request timeouts, because a leader election can delay a request by this long. */
    static final Duration ELECTION_ALLOWANCE = Duration.ofSeconds(15);

    private static final Duration MIN_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(60);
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

    /** Sends the request and prints the response. */
    abstract void run(CoordinatorClient client, Terminal terminal);

    /** Prints the warnings of a response to standard error, so that they do not mix with the result. */
    static void printWarnings(Terminal terminal, JsonNode answer) {
        Json.elements(answer.path("warnings"))
                .forEach(warning -> terminal.message("Warning: " + Json.text(warning.path("text"))));
    }

    /** Checks that the duration of a node hang or write pause is 100 ms to 60 s, and returns it in milliseconds. */
    final long checkedMillis(String flag, Duration value) {
        if (value.compareTo(MIN_PAUSE) < 0 || value.compareTo(MAX_PAUSE) > 0) {
            throw new ParameterException(
                    spec.commandLine(), flag + " is " + value.toMillis() + " ms; it must be 100ms to 60s.");
        }
        return value.toMillis();
    }

    /** Sleeps for one polling interval. */
    static void sleepBeforePoll(String interruptMessage) {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, interruptMessage, e);
        }
    }
}

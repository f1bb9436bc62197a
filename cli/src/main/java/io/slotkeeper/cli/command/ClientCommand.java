package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** Base class of commands that send a request to a coordinator and print the response. */
abstract class ClientCommand extends LocalCommand {
    /** Added to request timeouts, because a leader election can delay a request by this long. */
    static final Duration ELECTION_ALLOWANCE = Duration.ofSeconds(15);

    private static final Duration MIN_PAUSE = Duration.ofMillis(100);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(60);

    private static final long POLL_MILLIS = 200;

    @Mixin
    ClientOptions clientOptions;

    @Mixin
    OutputOptions output;

    CoordinatorClient client;

    @Override
    public final Integer call() {
        client = clientOptions.client();
        return super.call();
    }

    /** Reads a path, and prints the response in the selected format. */
    final void show(String path, Consumer<JsonNode> human) {
        print(() -> client.get(path), human);
    }

    /** Sends a request and prints the response in the selected format. With JSON output, a problem document is printed too. */
    final void print(Supplier<String> request, Consumer<JsonNode> human) {
        output.show(terminal, send(request), human);
    }

    /** Like {@link #print}, for a response that describes its outcome in one sentence. */
    final void printSentence(Supplier<String> request) {
        print(request, answer -> terminal.line(Json.text(answer.path("text"))));
    }

    /** Sends a request and returns the response without printing it. With JSON output, a problem document is printed. */
    final <T> T send(Supplier<T> request) {
        try {
            return request.get();
        } catch (ProblemException e) {
            if (output.json()) {
                terminal.line(e.body().stripTrailing());
            }
            throw new CommandFailure(e.exitCode(), e.getMessage(), e);
        }
    }

    /** Like {@link #send}, for requests that print their own result. */
    final void sendAll(Runnable requests) {
        send(() -> {
            requests.run();
            return null;
        });
    }

    /** Prints the warnings of a response to standard error, so that they do not mix with the result. */
    final void printWarnings(JsonNode answer) {
        answer.path("warnings").forEach(warning -> terminal.message("Warning: " + Json.text(warning.path("text"))));
    }

    /** Checks that the duration of a node hang or write pause is 100 ms to 60 s, and returns it in milliseconds. */
    final long checkedMillis(String flag, Duration value) {
        require(
                value.compareTo(MIN_PAUSE) >= 0 && value.compareTo(MAX_PAUSE) <= 0,
                flag + " is " + value.toMillis() + " ms; it must be 100ms to 60s.");
        return value.toMillis();
    }

    /** Asks the user, and returns whether the answer is yes. Without a terminal, it is not. */
    final boolean confirms(String question) {
        if (!isInteractive()) {
            return false;
        }
        terminal.message(question);
        try {
            String line = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine();
            return line != null && line.strip().equals("yes");
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether a terminal is attached. */
    static boolean isInteractive() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Sleeps for one polling interval. */
    static void sleepBeforePoll(String interruptMessage) {
        sleep(POLL_MILLIS, interruptMessage);
    }

    static void sleep(long millis, String interruptMessage) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, interruptMessage, e);
        }
    }
}

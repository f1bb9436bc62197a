package io.slotkeeper.cli.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.function.Consumer;

/**
 * Waits for the operator to confirm the cutover of an import. A script confirms with any line. On a terminal the
 * operator has to type a word, because a stray Enter would stop all writes to the source.
 *
 * @param terminal whether the input is a terminal
 * @param messages receives the prompts
 */
record CutOverPrompt(BufferedReader input, boolean terminal, Consumer<String> messages) {
    private static final String PROMPT = "Type yes to cut over, now or later. The source will then refuse all writes.";

    static CutOverPrompt onStandardInput(Consumer<String> messages) {
        return new CutOverPrompt(
                new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())), isTerminal(), messages);
    }

    /**
     * Returns whether standard input is a terminal. It runs a shell, because Java can only test input and output
     * together, and the output is often piped into a log.
     */
    private static boolean isTerminal() {
        try {
            return new ProcessBuilder("sh", "-c", "test -t 0")
                            .redirectInput(ProcessBuilder.Redirect.INHERIT)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            // Without a shell the stricter rule applies.
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Prints the prompt, and waits for the confirmation on a separate thread. */
    void start(Runnable onConfirmation) {
        messages.accept(terminal ? PROMPT : "Press Enter to cut over, now or later.");
        Thread.ofPlatform().name("cut-over-prompt").daemon().start(() -> {
            if (awaitConfirmation()) {
                onConfirmation.run();
            }
        });
    }

    /** Blocks until the confirmation arrives. Returns false if the input ends first. */
    boolean awaitConfirmation() {
        try {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                if (!terminal || line.strip().equalsIgnoreCase("yes")) {
                    return true;
                }
                messages.accept(PROMPT);
            }
        } catch (IOException e) {
            messages.accept("Cannot read standard input (" + e.getMessage() + "). Use --cut-over instead.");
        }
        return false;
    }
}

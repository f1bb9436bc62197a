package io.slotkeeper.e2e;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Runs kubectl, helm and other programs from the PATH. They find the cluster through the kubeconfig. */
final class Commands {
    static final ObjectMapper JSON = new ObjectMapper();

    private Commands() {}

    /** Runs a command and returns its output. Fails the test if the exit code is not 0. */
    static String run(List<String> command) {
        return run(command, new byte[0]);
    }

    static String run(List<String> command, byte[] input) {
        try {
            Process process = new ProcessBuilder(command).start();
            FutureTask<byte[]> errors = new FutureTask<>(process.getErrorStream()::readAllBytes);
            new Thread(errors, "stderr").start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input);
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new AssertionError(String.join(" ", command) + " failed: "
                        + new String(errors.get(), StandardCharsets.UTF_8) + output);
            }
            return output;
        } catch (IOException | ExecutionException e) {
            throw new IllegalStateException(command.get(0) + " cannot be run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command.get(0), e);
        }
    }

    /** Runs a command whose arguments are separated by spaces. */
    static String run(String commandLine) {
        return run(words(commandLine));
    }

    static List<String> words(String commandLine) {
        return List.of(commandLine.split(" ", -1));
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("not JSON: " + text, e);
        }
    }

    static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}

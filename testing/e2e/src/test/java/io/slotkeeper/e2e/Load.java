package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The running writer of a {@link ClientPod}, controlled through the pipes of {@code kubectl exec}. Not thread-safe. */
final class Load implements AutoCloseable {
    /** What kubectl logs itself, for example about a missed ping. */
    private static final Pattern KUBECTL_LOG = Pattern.compile("[IWE]\\d{4} \\d\\d:.*");

    private final Process process;
    private final BufferedReader output;

    Load(List<String> command) {
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    void send(String text) {
        try {
            process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the writer has exited", e);
        }
    }

    /** Waits until more writes have been acknowledged. The writers go round all shards, so all of them serve. */
    void awaitProgress() {
        send("\n");
        String line = lines().findFirst().orElse("");
        assertThat(line)
                .as(() -> output.lines().collect(Collectors.joining("\n")))
                .isEqualTo(ClientMain.PROGRESS);
    }

    History stop() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException("the writer has exited", e);
        }
        return HistoryText.parse(lines().toList());
    }

    private Stream<String> lines() {
        return output.lines().filter(KUBECTL_LOG.asMatchPredicate().negate());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}

package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

class OperationProgressTest {
    private static final String RUNNING =
            "{\"id\":4,\"state\":\"running\",\"text\":\"add a7 to s1.\",\"waitingFor\":\"%s\","
                    + "\"progress\":{\"slots\":%d,\"slotsDone\":2048,\"keys\":1234567,\"keysTotal\":12345678,"
                    + "\"keysPerSecond\":53700,\"bytes\":123456789,\"etaMillis\":207000}}";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Terminal terminal = new Terminal(new PrintWriter(out), new PrintWriter(err), Ansi.ON);

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 40, 80, 100, 200})
    void theBarFitsTheTerminal(int columns) {
        new OperationProgress(terminal, true, () -> columns).show(running("", 4096));
        assertThat(bar().length()).isLessThan(columns);
    }

    @Test
    void theBarShrinksToFitTheStats() {
        new OperationProgress(terminal, true, () -> 80).show(running("", 4096));
        assertThat(bar()).isEqualTo("[######......] 2048 of 4096 slots, about 207.0 s left, 1234567 of 12345678 keys");
    }

    @Test
    void aLastingWaitReasonIsPrintedOnceAboveTheBar() {
        OperationProgress progress = new OperationProgress(terminal, true, () -> 80);
        progress.show(running("a moment", 4096));
        for (int i = 0; i < 10; i++) {
            progress.show(running("a5 has not finished its full sync", 4096));
        }
        assertThat(err.toString().lines())
                .containsExactly("Operation 4 is waiting: a5 has not finished its full sync.");
        assertThat(out.toString()).doesNotContain("a5");
    }

    @Test
    void anOperationWithoutSlotsHasNoBar() {
        new OperationProgress(terminal, true, () -> 80).show(running("", 0));
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void oneOperationShowsRateBytesAndTimeLeft() {
        OperationView.print(terminal, running("", 4096));
        assertThat(out.toString()).contains("2048 of 4096 slots", "207.0 s left", "53700 keys/s", "117.7 MiB moved");
    }

    private String bar() {
        return out.toString().replace("\r", "").replace("\u001b[K", "");
    }

    private static JsonNode running(String waitingFor, int slots) {
        return Json.parse(RUNNING.formatted(waitingFor, slots));
    }
}

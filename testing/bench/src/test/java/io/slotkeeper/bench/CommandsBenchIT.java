package io.slotkeeper.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the smallest benchmark of commands. */
@Tag("long")
class CommandsBenchIT {
    @Test
    void timesEveryCommandOnEveryInput() throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Cli cli = new Cli(Map.of(), new DefaultLauncher());
        cli.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

        int code = cli.execute("bench", "commands", "--keys=4000", "-ojson");

        assertThat(code).describedAs("%s%n%s", out, err).isZero();
        JsonNode inputs = new ObjectMapper().readTree(out.toString()).path("millis");
        assertThat(inputs)
                .hasSize(3)
                .allMatch(input -> input.path("move of 4096 slots, REST").asDouble() > 0);
    }
}

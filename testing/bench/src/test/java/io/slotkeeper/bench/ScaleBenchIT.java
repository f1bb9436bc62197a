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
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Three real coordinators adopt a small simulated cluster, and fail over its primaries. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
@Tag("long")
class ScaleBenchIT {

    @Test
    void measuresCoordinatorsAndTheirFailovers() throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Cli cli = new Cli(Map.of(), new DefaultLauncher());
        cli.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

        int exitCode = cli.execute(
                "bench", "scale", "--nodes=12", "--lines=5", "--subscribers=3", "--seconds=1", "--kills=2", "-ojson");

        assertThat(exitCode).describedAs("%s%n%s", out, err).isZero();
        JsonNode size = new ObjectMapper().readTree(out.toString()).at("/sizes/0");
        assertThat(size.at("/rest/reportsPerSecond").asInt()).isPositive();
        assertThat(size.at("/rest/leader/rssMib").asDouble()).isPositive();
        assertThat(size.at("/order/count").asInt()).isEqualTo(2);
        assertThat(size.at("/frame/min").asDouble())
                .isGreaterThan(size.at("/order/min").asDouble());
    }
}

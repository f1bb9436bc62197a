package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.lab.Shell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A few rounds against the archive that {@code dist} has built. The release tier runs them all. */
class SampleIT {
    /**
     * With seed 1, a group's primary is isolated, loses power and is hidden from its agent, and the leader is lost with a
     * replica. Then a cluster migrates a slot and switches over during faults.
     */
    private static final String ROUNDS = "28,34,219,238,329,335";

    @Test
    void theSampleRoundsPass() throws IOException {
        assumeThat(Sandbox.unavailable()).as("what the suite lacks").isEmpty();
        String server = System.getProperty("slotkeeper.redis.binary", "redis-server");
        assumeThat(Shell.attempt(new ProcessBuilder(server, "--version")).code())
                .as("exit code of " + server)
                .isZero();
        Options options = Options.parse(
                List.of("--rounds", ROUNDS, "--server", server, "--seed", System.getProperty("slotkeeper.seed", "1")));
        String launcher = System.getProperty("slotkeeper.launcher");

        ByteArrayOutputStream output = new ByteArrayOutputStream();
        boolean passed = Main.run(
                launcher == null ? options : options.with("launcher", launcher), new PrintStream(output, true, UTF_8));

        System.out.print(output.toString(UTF_8));
        assertThat(passed).as(output.toString(UTF_8)).isTrue();
    }
}

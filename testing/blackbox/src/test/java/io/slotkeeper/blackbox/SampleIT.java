package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.lab.Shell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A few rounds and incidents against the archive that {@code dist} has built. The release tier runs them all. */
class SampleIT {
    /**
     * With seed 1, a group's primary is isolated, loses power and is hidden from its agent, and the leader is lost with a
     * replica. Then a cluster migrates a slot and switches over during faults.
     */
    private static final String ROUNDS = "28,34,219,238,329,335";

    /** Short incidents in which no rival loses anything, so that every rule applies. */
    private static final String INCIDENTS = "crash-with-aof|restart";

    private final String server = System.getProperty("slotkeeper.redis.binary", "redis-server");
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, UTF_8);

    @BeforeEach
    void requireTheLab() {
        assumeThat(Sandbox.unavailable()).as("what the suite lacks").isEmpty();
        assumeThat(Shell.attempt(new ProcessBuilder(server, "--version")).code())
                .as("exit code of " + server)
                .isZero();
    }

    @Test
    void theSampleRoundsPass() throws IOException {
        String seed = System.getProperty("slotkeeper.seed", "1");
        assertPassed(Main.run(Options.parse(arguments("--rounds", ROUNDS, "--seed", seed)), out));
    }

    @Test
    void theSampleIncidentsPass() throws IOException {
        assumeThat(Shell.attempt(new ProcessBuilder(server, "--version")).output())
                .as("the incidents need Redis 7 or later")
                .doesNotContain(" v=6.");
        assertPassed(DifferentialSuite.run(arguments("--incident", INCIDENTS, "--parallel", "2"), out));
    }

    private List<String> arguments(String... own) {
        List<String> arguments = new ArrayList<>(List.of(own));
        arguments.addAll(List.of("--server", server));
        String launcher = System.getProperty("slotkeeper.launcher");
        if (launcher != null) {
            arguments.addAll(List.of("--launcher", launcher));
        }
        return arguments;
    }

    private void assertPassed(boolean passed) {
        System.out.print(output.toString(UTF_8));
        assertThat(passed).as(output.toString(UTF_8)).isTrue();
    }
}

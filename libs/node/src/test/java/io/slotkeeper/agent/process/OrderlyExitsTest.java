package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class OrderlyExitsTest {
    private static final String SHUTDOWN = "User requested shutdown...";
    private static final String FSYNC = "Calling fsync() on the AOF file.";
    private static final String EXIT = "Redis is now ready to exit, bye bye...";

    @Test
    void listsTheProcessesSinceTheLastCrash() {
        String log = orderly(10) + run(11) + orderly(12) + orderly(13) + run(14);

        assertThat(OrderlyExits.ofLog(log, true)).containsExactly("13", "12");
    }

    @Test
    void aPidThatACrashedProcessHadDoesNotCount() {
        assertThat(OrderlyExits.ofLog(run(7) + orderly(7) + run(7), true)).isEmpty();
    }

    @Test
    void theStartOfAProcessMayHaveBeenRotatedAway() {
        assertThat(OrderlyExits.ofLog(lines(10, SHUTDOWN, FSYNC, EXIT) + run(11), true))
                .containsExactly("10");
    }

    @Test
    void theFileThatIsLoadedMustHaveBeenSaved() {
        String withoutSave = run(10, "DB saved on disk", SHUTDOWN, FSYNC, EXIT) + run(11);
        String withoutAof =
                run(10, SHUTDOWN, "Saving the final RDB snapshot before exiting.", "DB saved on disk", EXIT) + run(11);

        assertThat(OrderlyExits.ofLog(withoutSave, false)).isEmpty();
        assertThat(OrderlyExits.ofLog(withoutAof, true)).isEmpty();
        assertThat(OrderlyExits.ofLog(withoutAof, false)).containsExactly("10");
    }

    @Test
    void aShutdownThatFailsOrIsKilledDoesNotCount() {
        assertThat(OrderlyExits.ofLog(run(10, SHUTDOWN, FSYNC) + run(11), true)).isEmpty();
        assertThat(OrderlyExits.ofLog(
                        run(10, SHUTDOWN, FSYNC, "Fail to fsync the AOF file: I/O error.", EXIT) + run(11), true))
                .isEmpty();
    }

    @Test
    void aStartScriptProvesOnlyThatTheAofIsComplete() {
        assertThat(OrderlyExits.ofStarts(List.of("a", "b", "c"), true))
                .isEqualTo(new OrderlyExits("c", List.of("b", "a")));
        assertThat(OrderlyExits.ofStarts(List.of("a", "b", "c"), false).predecessors())
                .isEmpty();
    }

    private static String orderly(int pid) {
        return run(pid, SHUTDOWN, FSYNC, EXIT);
    }

    private static String run(int pid, String... messages) {
        return lines(pid, "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", "Configuration loaded")
                + lines(pid, messages);
    }

    private static String lines(int pid, String... messages) {
        return Arrays.stream(messages)
                .map(message -> pid + ":M 04 Jan 2027 01:02:03.004 * " + message + "\n")
                .collect(Collectors.joining());
    }
}

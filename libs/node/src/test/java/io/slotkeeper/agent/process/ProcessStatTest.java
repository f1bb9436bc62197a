package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessStatTest {
    @Test
    void parsesProcStatWithAnyProcessName() {
        String line = "4711 (redis) x (y) T 1 2 3 4 5 4194560 7 8 9 10 120 30 0 0 20 0 5 0 987654 1 2";

        assertThat(ProcessStat.parse(line)).contains(new ProcessStat('T', ProcessLiveness.RUNNING, 150, 987_654));
        assertThat(ProcessStat.parse("nonsense")).isEmpty();
        assertThat(ProcessStat.parse("1 (a) S 1 2")).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "running,                         R, 0x400100, 5, RUNNING",
        "stopped,                         T, 0x400100, 5, RUNNING",
        "waits for a disk,                D, 0x400100, 5, RUNNING",
        "a kernel that reports no flags,  S, 0x0,      5, RUNNING",
        "dumps its core,                  R, 0x400700, 5, EXITING",
        "the main thread frees the memory, R, 0x40050c, 1, EXITING",
        "the same after a shutdown,       R, 0x40010c, 1, EXITING",
        "another thread frees the memory, Z, 0x40850c, 2, EXITING",
        "not yet reaped by its parent,    Z, 0x40850c, 1, EXITED"
    })
    void derivesLivenessFromStateFlagsAndThreads(
            String description, char state, String flags, int threads, ProcessLiveness liveness) {
        String line = "4711 (redis-server) " + state + " 1 2 3 4 5 " + Long.decode(flags) + " 7 8 9 10 120 30 0 0 20 0 "
                + threads + " 0 987654";

        assertThat(ProcessStat.parse(line).map(ProcessStat::liveness))
                .as(description)
                .contains(liveness);
    }
}

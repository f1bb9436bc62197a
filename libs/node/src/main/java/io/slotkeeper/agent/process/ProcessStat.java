package io.slotkeeper.agent.process;

import java.util.Optional;

/**
 * The parsed contents of {@code /proc/<pid>/stat}.
 *
 * @param state the state letter: R running, S sleeping, D uninterruptible sleep, T stopped, Z zombie; see proc(5)
 * @param liveness the liveness, derived from the state, the flags and the number of threads
 * @param cpuTicks the user and system CPU time used so far, in clock ticks
 * @param startTicks the start time in clock ticks since boot; together with the PID it identifies a process
 */
record ProcessStat(char state, ProcessLiveness liveness, long cpuTicks, long startTicks) {
    private static final int STATE = 0;
    private static final int FLAGS = 6;
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;
    private static final int THREADS = 17;
    private static final int START_TICKS = 19;
    /**
     * {@code PF_EXITING} and {@code PF_SIGNALED} from the kernel's sched.h. A thread with either flag never returns to
     * user space.
     */
    private static final long EXITING_FLAGS = 0x4 | 0x400;

    /**
     * Parses the line; returns empty if it is malformed. The process name is in parentheses and may contain any
     * character.
     */
    static Optional<ProcessStat> parse(String line) {
        int nameEnd = line.lastIndexOf(')');
        String[] fields =
                nameEnd < 0 ? new String[0] : line.substring(nameEnd + 1).trim().split(" ", -1);
        if (fields.length <= START_TICKS || fields[STATE].length() != 1) {
            return Optional.empty();
        }
        try {
            char state = fields[STATE].charAt(0);
            return Optional.of(new ProcessStat(
                    state,
                    livenessOf(state, Long.parseLong(fields[FLAGS]), Long.parseLong(fields[THREADS])),
                    Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]),
                    Long.parseLong(fields[START_TICKS])));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Derives the liveness from the state and flags of the main thread, which alone executes commands. The last thread
     * to exit frees the memory.
     */
    private static ProcessLiveness livenessOf(char state, long flags, long threads) {
        if (state == 'Z' || state == 'X') {
            return threads > 1 ? ProcessLiveness.EXITING : ProcessLiveness.EXITED;
        }
        return (flags & EXITING_FLAGS) == 0 ? ProcessLiveness.RUNNING : ProcessLiveness.EXITING;
    }

    /** Returns whether the process will never execute another command. */
    boolean isDead() {
        return liveness != ProcessLiveness.RUNNING;
    }

    /** Returns whether the process cannot run at all: it is stopped, traced, dead, or in uninterruptible sleep. */
    boolean isStuck() {
        return "TtZXxD".indexOf(state) >= 0;
    }
}

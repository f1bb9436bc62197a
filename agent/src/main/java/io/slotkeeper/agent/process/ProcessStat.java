package io.slotkeeper.agent.process;

import java.util.Optional;

/**
 * What {@code /proc/<pid>/stat} says.
 *
 * @param state one letter: R runs, S sleeps, D waits for a device, T is stopped, Z is dead; see proc(5)
 * @param life what follows from that, its flags and the number of its threads
 * @param cpuTicks CPU time used so far, user and system, in clock ticks
 * @param startTicks when the process started, in clock ticks since boot: together with the pid it names a process
 */
record ProcessStat(char state, Life life, long cpuTicks, long startTicks) {
    private static final int STATE = 0;
    private static final int FLAGS = 6;
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;
    private static final int THREADS = 17;
    private static final int START_TICKS = 19;
    /** {@code PF_EXITING} and {@code PF_SIGNALED} of the kernel's sched.h: a thread with either never leaves the kernel again. */
    private static final long ON_ITS_WAY_OUT = 0x4 | 0x400;

    /** Parses the line; empty when it is none. The name stands in parentheses and may hold anything. */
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
                    lifeOf(state, Long.parseLong(fields[FLAGS]), Long.parseLong(fields[THREADS])),
                    Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]),
                    Long.parseLong(fields[START_TICKS])));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** State and flags are those of the main thread, which alone carries out commands. Whichever thread ends last frees the memory. */
    private static Life lifeOf(char state, long flags, long threads) {
        if (state == 'Z' || state == 'X') {
            return threads > 1 ? Life.ENDING : Life.ENDED;
        }
        return (flags & ON_ITS_WAY_OUT) == 0 ? Life.RUNNING : Life.ENDING;
    }

    /** It carries out no command any more. */
    boolean isDead() {
        return life != Life.RUNNING;
    }

    /** It cannot even begin to answer: stopped, traced, dead, or deep in the operating system. */
    boolean isStuck() {
        return "TtZXxD".indexOf(state) >= 0;
    }
}

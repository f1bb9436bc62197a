package io.slotkeeper.agent.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Suspends a process with SIGSTOP and resumes it with SIGCONT after a fixed time. A small shell script sends both
 * signals, so the process resumes even if the agent or the requester dies in the meantime.
 *
 * <p>The script checks the process's start time, so it never signals another process that has reused the PID. Needs
 * {@code sh}, {@code kill} and {@code /proc}.
 */
final class TimedSuspend {
    private static final String SCRIPT = """
            same() { [ "$(sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | cut -d' ' -f20)" = "$2" ]; }
            resume() { trap '' INT TERM HUP; same "$1" "$2" && kill -CONT "$1"; kill "$nap" 2>/dev/null; exit 0; }
            trap 'resume "$1" "$2"' INT TERM HUP
            same "$1" "$2" || exit 1
            sleep "$3" & nap=$!
            kill -STOP "$1" || { kill "$nap"; exit 1; }
            wait "$nap"
            resume "$1" "$2"
            """;

    private TimedSuspend() {}

    /** Starts the script and returns as soon as the shell is running. */
    static void start(long pid, long startTicks, Duration time) throws IOException {
        String seconds = String.format(Locale.ROOT, "%.3f", time.toMillis() / 1000.0);
        new ProcessBuilder(List.of(
                        "sh", "-c", SCRIPT, "slotkeeper-drill", Long.toString(pid), Long.toString(startTicks), seconds))
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}

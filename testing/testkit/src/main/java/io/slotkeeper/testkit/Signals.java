package io.slotkeeper.testkit;

import io.slotkeeper.local.RedisProcessException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends signals for which the JDK has no method. It uses the shell's built-in {@code kill}, because slim images have no
 * other.
 */
public final class Signals {
    private static final long SIGINT_BIT = 1L << 1;

    private Signals() {}

    /**
     * Returns a command prefix that restores the default handling of SIGINT. A shell starts background jobs with SIGINT
     * ignored, their children inherit this, and a JVM keeps ignoring the signal. Ctrl-C could not be tested there
     * without the prefix.
     *
     * @return empty if SIGINT is not ignored, or if that cannot be determined
     */
    public static List<String> defaultSigintPrefix() {
        try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
            boolean ignored = status.filter(line -> line.startsWith("SigIgn:"))
                    .map(line -> line.substring("SigIgn:".length()).trim())
                    .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & SIGINT_BIT) != 0);
            return ignored ? List.of("env", "--default-signal=INT") : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Sends a signal to a process.
     *
     * @param signal the name without {@code SIG}
     * @throws RedisProcessException if the process does not exist or belongs to another user
     */
    public static void send(String signal, long pid) {
        try {
            Process kill = new ProcessBuilder("sh", "-c", "kill -s \"$0\" \"$1\"", signal, Long.toString(pid))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!kill.waitFor(5, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new RedisProcessException("SIG" + signal + " could not be sent to pid " + pid
                        + ": the process has ended or belongs to another user.");
            }
        } catch (IOException e) {
            throw new RedisProcessException("sh cannot be run.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RedisProcessException("interrupted while sending SIG" + signal + " to pid " + pid, e);
        }
    }
}

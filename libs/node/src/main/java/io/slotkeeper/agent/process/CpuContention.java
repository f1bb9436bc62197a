package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lengthens lease timers before a renewal is late, if the agent must queue for a CPU. Such an agent stalls for a second at times, and
 * would also take long to end the pause of an expired timer. Not thread-safe.
 *
 * <pre>
 * runnable threads per core    shortest timer
 * up to 4                      any
 * more than 4                  2 s
 * more than 8                  4 s
 * more than 16                 8 s
 * </pre>
 *
 * <p>Threads that need little CPU time also queue up, but only briefly. A queue length therefore counts when ten consecutive samples show it, and
 * then stays in effect for 10 s.
 */
public final class CpuContention {
    private static final int SAMPLES = 10;
    private static final long QUIET_INTERVAL_NANOS = 500_000_000;
    private static final long BUSY_INTERVAL_NANOS = 20_000_000;
    private static final long HOLD_NANOS = 10_000_000_000L;

    private final DoubleSupplier runnablePerCore;
    private long dueNanos;
    private int busySamples;
    private long sampledMillis;
    private long millis;
    private long seenNanos;

    public CpuContention() {
        this(new RunQueue(Path.of("/"))::runnablePerCore, System.nanoTime());
    }

    CpuContention(DoubleSupplier runnablePerCore, long now) {
        this.runnablePerCore = runnablePerCore;
        this.dueNanos = now;
    }

    /** Takes a sample if one is due, and returns the shortest timer; 0 for any. */
    public long minTimerMillis(long now) {
        if (now - dueNanos >= 0) {
            sample(now);
        }
        return millis;
    }

    private void sample(long now) {
        long needed = timerMillis(runnablePerCore.getAsDouble());
        sampledMillis = busySamples == 0 ? needed : Math.min(sampledMillis, needed);
        dueNanos = now + (needed == 0 ? QUIET_INTERVAL_NANOS : BUSY_INTERVAL_NANOS);
        if (needed == 0 || ++busySamples == SAMPLES) {
            busySamples = 0;
            if (sampledMillis >= millis || now - seenNanos >= HOLD_NANOS) {
                millis = sampledMillis;
                seenNanos = now;
            }
        }
    }

    private static long timerMillis(double threads) {
        if (threads > 8) {
            return threads > 16 ? 8000 : 4000;
        }
        return threads > 4 ? 2000 : 0;
    }

    /**
     * Measures how many threads compete with this process for each core of the host.
     *
     * @param root the root of the file system
     */
    record RunQueue(Path root) {
        private static final Pattern RUNNABLE = Pattern.compile(" ([0-9]{1,9})/[0-9]+ ");
        private static final Pattern CORES = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");
        /** The index of the nice value, counted from the first field after the name in {@code /proc/self/stat}. */
        private static final int NICE = 16;

        /**
         * Returns the runnable threads per core; 0 if the values cannot be read, or if this process has raised priority and
         * so runs first.
         */
        double runnablePerCore() {
            try {
                Matcher runnable = RUNNABLE.matcher(read("proc/loadavg"));
                return runnable.find() && !hasRaisedPriority()
                        ? Double.parseDouble(runnable.group(1)) / Math.max(1, cores())
                        : 0;
            } catch (IOException notLinux) {
                return 0;
            }
        }

        private boolean hasRaisedPriority() throws IOException {
            String stat = read("proc/self/stat");
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
            return fields.length > NICE && fields[NICE].startsWith("-");
        }

        /**
         * Returns the number of host cores, because the run queue is host-wide. The JVM's own count reflects the
         * container's limits.
         */
        private int cores() throws IOException {
            return CORES.matcher(read("sys/devices/system/cpu/online"))
                    .results()
                    .mapToInt(range -> range.group(2) == null
                            ? 1
                            : Integer.parseInt(range.group(2)) - Integer.parseInt(range.group(1)) + 1)
                    .sum();
        }

        private String read(String file) throws IOException {
            return Files.readString(root.resolve(file), StandardCharsets.ISO_8859_1);
        }
    }
}

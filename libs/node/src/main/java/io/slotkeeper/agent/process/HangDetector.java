package io.slotkeeper.agent.process;

import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classifies a node that does not answer a probe. Does no I/O; its only state is the recorded samples.
 *
 * <pre>
 * state of the process                                      HUNG after
 * stopped or dead                                           half of hang-after in that state
 * in uninterruptible sleep, as on a stalled disk            busy-after in that state
 * running a script, idle, or not visible to the agent       busy-after without a reply
 * running any other command                                 twice busy-after without a reply
 * </pre>
 *
 * <p>Until then the node is BUSY, or SILENT if its process is not visible. A command gets more time than a script, because
 * it ends by itself and its client would repeat it on the successor. An idle process does not get the agent's probes.
 *
 * <p>Time that the process spent waiting for a CPU does not count as silence. A node that Slotkeeper has given a long
 * command is allowed to be silent, and is HUNG only by the first two rows.
 */
final class HangDetector {
    private final long hangAfterNanos;
    private final long busyAfterNanos;
    private Optional<ProcessStat> last = Optional.empty();
    private long stuckSinceNanos;
    private OptionalLong waitedBefore = OptionalLong.empty();
    private long waitedNanos;
    private long ranNanos;
    private boolean idle;

    HangDetector(long hangAfterNanos, long busyAfterNanos) {
        this.hangAfterNanos = hangAfterNanos;
        this.busyAfterNanos = busyAfterNanos;
    }

    /**
     * Records a sample of the process.
     *
     * @param stat empty if the process is not visible
     * @param times the times of the main thread
     */
    void sample(Optional<ProcessStat> stat, CpuTimes times, long now) {
        waitedBefore = OptionalLong.of(waitedBefore.orElse(times.waitedNanos()));
        waitedNanos = times.waitedNanos() - waitedBefore.getAsLong();
        // An event loop without work wakes up for its timers and sleeps again.
        idle |= isAsleep(last) && isAsleep(stat) && times.ranNanos() > ranNanos;
        ranNanos = times.ranNanos();
        boolean same = last.isPresent()
                && stat.isPresent()
                && last.get().isStuck()
                && last.get().cpuTicks() == stat.get().cpuTicks()
                && last.get().startTicks() == stat.get().startTicks();
        if (!same) {
            stuckSinceNanos = now;
        }
        last = stat;
    }

    private static boolean isAsleep(Optional<ProcessStat> stat) {
        return stat.filter(seen -> seen.state() == 'S').isPresent();
    }

    /** Discards the samples because the node has replied. */
    void reset() {
        last = Optional.empty();
        waitedBefore = OptionalLong.empty();
        waitedNanos = 0;
        idle = false;
    }

    /**
     * Classifies a node that has been silent for at least {@code hang-after}.
     *
     * @param inScript whether the server replies with {@code BUSY}
     */
    ProcessState classify(long silentNanos, boolean inScript, boolean silenceAllowed, long now) {
        boolean inCommand = last.isPresent() && !inScript && !idle;
        boolean overdue = silentNanos - waitedNanos >= (inCommand ? 2 : 1) * busyAfterNanos;
        if (frozenNanos(now) > 0 || (overdue && !silenceAllowed)) {
            return ProcessState.HUNG;
        }
        return last.isPresent() || silenceAllowed ? ProcessState.BUSY : ProcessState.SILENT;
    }

    /** Returns how long the process has been stuck without using CPU time, if that makes it HUNG; otherwise 0. */
    long frozenNanos(long now) {
        long stuckNanos = now - stuckSinceNanos;
        return last.filter(ProcessStat::isStuck)
                .filter(stat -> stuckNanos >= (stat.state() == 'D' ? busyAfterNanos : hangAfterNanos / 2))
                .map(stat -> stuckNanos)
                .orElse(0L);
    }

    /**
     * The scheduler's accounting of a server's main thread, since the start of the process.
     *
     * @param ranNanos the time for which the thread has run; 0 if unknown
     * @param waitedNanos the time for which it was runnable but had no CPU. A wait that has not ended may be missing
     */
    record CpuTimes(long ranNanos, long waitedNanos) {
        static final CpuTimes UNKNOWN = new CpuTimes(0, 0);
    }

    /**
     * Tracks how long a thread has waited for a CPU since its start, including time throttled by a container's CPU limit.
     *
     * <p>The kernel adds a wait to {@code /proc/<pid>/schedstat} only when the wait ends, so an ongoing wait is not visible
     * there. The time between two samples therefore also counts if the thread is runnable and has not run in between.
     */
    static final class CpuWaitTime {
        private Optional<Sample> last = Optional.empty();
        private long ongoingNanos;
        private long totalNanos;

        /** The first two values of {@code schedstat} at one moment. Both are 0 if the kernel does not record them. */
        record Sample(long ranNanos, long waitedNanos, boolean runnable, long atNanos) {
            private static final Pattern VALUES = Pattern.compile("\\s*([0-9]{1,18})\\s+([0-9]{1,18})\\b");

            static Sample parse(String line, boolean runnable, long now) {
                Matcher matcher = VALUES.matcher(line);
                return matcher.lookingAt()
                        ? new Sample(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)), runnable, now)
                        : new Sample(0, 0, runnable, now);
            }
        }

        /** Adds a sample and returns the total wait in nanoseconds, which never decreases. */
        long update(Sample sample) {
            Sample previous = last.orElse(sample);
            if (sample.atNanos - previous.atNanos < 0) {
                return totalNanos;
            }
            boolean starved = sample.runnable && sample.ranNanos > 0 && sample.ranNanos == previous.ranNanos;
            ongoingNanos = starved ? ongoingNanos + (sample.atNanos - previous.atNanos) : 0;
            last = Optional.of(sample);
            totalNanos = Math.max(totalNanos, sample.waitedNanos + ongoingNanos);
            return totalNanos;
        }
    }
}

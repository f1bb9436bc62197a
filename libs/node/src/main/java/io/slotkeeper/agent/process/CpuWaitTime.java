package io.slotkeeper.agent.process;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks how long a thread has waited for a CPU since its start, including time throttled by a container's CPU limit.
 *
 * <p>The kernel adds a wait to {@code /proc/<pid>/schedstat} only when the wait ends, so an ongoing wait is not visible
 * there. The time between two samples therefore also counts if the thread is runnable and has not run in between.
 */
final class CpuWaitTime {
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

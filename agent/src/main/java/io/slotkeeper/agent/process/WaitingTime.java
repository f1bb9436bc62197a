package io.slotkeeper.agent.process;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long a thread has waited for a CPU since its start, including time that a container's CPU limit held back.
 *
 * <p>The kernel adds a wait to {@code /proc/<pid>/schedstat} only when the wait ends. A thread that is starved right now would look as if it had had
 * all the time it needs. So the time between two samples also counts when the thread is runnable and has not run in between.
 */
final class WaitingTime {
    private Optional<Sample> last = Optional.empty();
    private long ongoingNanos;
    private long totalNanos;

    /** The first two figures of {@code schedstat} at one moment; both are 0 where the kernel does not keep them. */
    record Sample(long ranNanos, long waitedNanos, boolean runnable, long atNanos) {
        private static final Pattern FIGURES = Pattern.compile("\\s*([0-9]{1,18})\\s+([0-9]{1,18})\\b");

        static Sample parse(String line, boolean runnable, long now) {
            Matcher figures = FIGURES.matcher(line);
            return figures.lookingAt()
                    ? new Sample(Long.parseLong(figures.group(1)), Long.parseLong(figures.group(2)), runnable, now)
                    : new Sample(0, 0, runnable, now);
        }
    }

    /** Takes the next sample and returns the total in nanoseconds, which never decreases. */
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

package io.slotkeeper.agent.process;

import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Classifies a node that does not answer a probe. Does no I/O; its only state is the recorded samples.
 *
 * <pre>
 * silent for      state of the process                                  result
 * hang-after      stopped, dead, or in uninterruptible sleep, and has   HUNG
 *                 used no CPU time for half of hang-after
 * hang-after      running, or sleeping voluntarily                      BUSY
 * hang-after      not visible to the agent                              SILENT
 * busy-after      any                                                   HUNG
 * </pre>
 *
 * <p>Time that the process spent waiting for a CPU does not count as silence. A process that was not scheduled is
 * neither busy nor hung.
 *
 * <p>A node that was given a long command is allowed to be silent. It stays BUSY after busy-after and when its process
 * is not visible, and is HUNG only if the process is stuck.
 */
final class HangDetector {
    private final long hangAfterNanos;
    private final long busyAfterNanos;
    private Optional<ProcessStat> last = Optional.empty();
    private long stuckSinceNanos;
    private OptionalLong waitedBefore = OptionalLong.empty();
    private long waitedNanos;

    HangDetector(long hangAfterNanos, long busyAfterNanos) {
        this.hangAfterNanos = hangAfterNanos;
        this.busyAfterNanos = busyAfterNanos;
    }

    /**
     * Records a sample of the process.
     *
     * @param stat empty if the process is not visible
     * @param waited the total nanoseconds that the process has waited for a CPU since its start
     */
    void sample(Optional<ProcessStat> stat, long waited, long now) {
        waitedBefore = waitedBefore.isPresent() ? waitedBefore : OptionalLong.of(waited);
        waitedNanos = waited - waitedBefore.getAsLong();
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

    /** Discards the samples because the node has replied. */
    void reset() {
        last = Optional.empty();
        waitedBefore = OptionalLong.empty();
        waitedNanos = 0;
    }

    /** Classifies a node that has been silent for at least {@code hang-after}. */
    ProcessState classify(long silentNanos, boolean silenceAllowed, long now) {
        if (silentNanos - waitedNanos >= busyAfterNanos && !silenceAllowed) {
            return ProcessState.HUNG;
        }
        if (last.isEmpty()) {
            return silenceAllowed ? ProcessState.BUSY : ProcessState.SILENT;
        }
        boolean stuck = last.get().isStuck() && now - stuckSinceNanos >= hangAfterNanos / 2;
        return stuck ? ProcessState.HUNG : ProcessState.BUSY;
    }

    /** Returns how long the process has been stuck without using CPU time, if the last sample still holds; 0 if it is not stuck. */
    long frozenNanos(long now) {
        return last.filter(ProcessStat::isStuck).isPresent() ? now - stuckSinceNanos : 0;
    }
}

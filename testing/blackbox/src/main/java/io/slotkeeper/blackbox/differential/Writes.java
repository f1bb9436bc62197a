package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Write;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Pure functions of the writes of one run, which are ordered by the time at which they were sent. */
final class Writes {
    /** A write that takes longer counts as an outage. */
    static final long SLOW_MILLIS = 500;
    /** A replica that lacks the writes of a longer period was not in sync. An isolated primary has a lease of 1 s. */
    static final long TAIL_MILLIS = 5_000;

    private Writes() {}

    static boolean isAcknowledged(Write write) {
        return write.outcome() != Outcome.UNKNOWN;
    }

    static boolean isPrompt(Write write) {
        return isAcknowledged(write) && write.end() - write.at() <= SLOW_MILLIS;
    }

    /** Sums the periods from each failed or slow write of one client until its next prompt write is sent. */
    static long outageMillis(List<Write> writes, long end) {
        long total = 0;
        for (int i = 0; i < writes.size(); i++) {
            if (!isPrompt(writes.get(i))) {
                total += (i + 1 < writes.size() ? writes.get(i + 1).at() : end)
                        - writes.get(i).at();
            }
        }
        return total;
    }

    /**
     * Whether the lost writes are the unreplicated tail of one failover from a replica in sync. One server acknowledged
     * them all, soon after its last write that survived. Another server took over after them, and acknowledged nothing
     * before the last one.
     */
    static boolean isTail(List<Write> lost, List<Write> all) {
        if (lost.isEmpty()) {
            return false;
        }
        String server = lost.get(0).detail();
        long first = lost.get(0).at();
        long last = lost.stream().mapToLong(Write::end).max().orElseThrow();
        Set<Write> gone = Set.copyOf(lost);
        List<Write> kept = all.stream()
                .filter(write -> isAcknowledged(write) && write.detail().equals(server) && !gone.contains(write))
                .toList();
        long inSync = kept.stream()
                .mapToLong(Write::at)
                .filter(at -> at <= first)
                .max()
                .orElse(first);
        Optional<Long> takeover = all.stream()
                .filter(write -> isAcknowledged(write) && !write.detail().equals(server) && write.end() >= first)
                .map(Write::end)
                .min(Long::compare);
        return lost.stream().allMatch(write -> write.detail().equals(server))
                && last - inSync <= TAIL_MILLIS
                && takeover.filter(at -> at >= last).isPresent()
                && kept.stream().noneMatch(write -> write.at() > last && write.end() < takeover.get());
    }
}

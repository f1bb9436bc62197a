package io.slotkeeper.procedures.drill;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a drill.
 *
 * @param faults the faults to inject, in order; never empty
 * @param shard the target shard; empty for the first shard
 * @param hangFor how long a hung node stays stopped
 * @param bound the longest acceptable write outage; empty for each fault's default
 * @param settle the timeout for the cluster to become healthy again
 */
public record DrillSettings(
        List<DrilledFault> faults,
        Optional<String> shard,
        Duration hangFor,
        Optional<Duration> bound,
        Duration settle) {
    /** Copies the list. */
    public DrillSettings {
        faults = List.copyOf(faults);
    }

    Duration boundOf(DrilledFault fault) {
        return bound.orElseGet(fault::bound);
    }
}

package io.slotkeeper.bench.soak;

import java.time.Duration;
import java.util.OptionalDouble;

/**
 * The CPU stress of a soak run.
 *
 * @param time the duration
 * @param burners the number of busy-looping processes
 * @param cpuLimit the share of a core that the coordinator and each agent may use; empty for no limit
 */
public record CpuStress(Duration time, int burners, OptionalDouble cpuLimit) {}

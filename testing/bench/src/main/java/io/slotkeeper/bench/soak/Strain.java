package io.slotkeeper.bench.soak;

import java.time.Duration;
import java.util.OptionalDouble;

/**
 * What the machine is put under.
 *
 * @param time how long it lasts
 * @param burners processes that take all the processor time they get
 * @param cpuLimit share of a core that the coordinator and each agent may use; empty for no limit
 */
public record Strain(Duration time, int burners, OptionalDouble cpuLimit) {}

package io.slotkeeper.testkit.net;

import java.time.Duration;

/**
 * How slow a link is; applied by the kernel's {@code netem}, which not every kernel has ({@link NetworkSupport#netemMissing}).
 *
 * @param delay added to every packet, 0 or more
 * @param jitter the delay varies by up to this much either way
 */
public record LinkQuality(Duration delay, Duration jitter) {
    /** Checks the ranges. */
    public LinkQuality {
        if (delay.isNegative() || jitter.isNegative()) {
            throw new IllegalArgumentException(
                    "A link has a delay and jitter of 0 or more, not " + delay + " and " + jitter + ".");
        }
    }

    String[] netem() {
        return new String[] {"netem", "delay", delay.toNanos() / 1_000 + "us", jitter.toNanos() / 1_000 + "us"};
    }
}

package io.slotkeeper.testkit.net;

import java.time.Duration;

/**
 * The latency of a link. It is applied with {@code netem}, which some kernels lack
 * ({@link NetworkSupport#netemMissing}).
 *
 * @param delay the delay of every packet, 0 or more
 * @param jitter the maximum variation of the delay, in either direction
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

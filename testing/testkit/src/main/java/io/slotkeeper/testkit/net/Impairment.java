package io.slotkeeper.testkit.net;

import java.time.Duration;
import java.util.List;

/**
 * The permanent delay and loss of a {@link TestNetwork}. They apply once to each packet between two hosts, in each
 * direction. Unlike a {@link LinkQuality}, they need no {@code netem}.
 *
 * @param delay 0 to 1 s
 * @param lossPercent 0 to 50
 * @param remoteSite if not empty, only the packets between these hosts and the other hosts are affected, and none of this JVM
 */
public record Impairment(Duration delay, double lossPercent, List<String> remoteSite) {
    /** Creates an impairment of all packets. */
    public Impairment(Duration delay, double lossPercent) {
        this(delay, lossPercent, List.of());
    }

    /** Checks the ranges. */
    public Impairment {
        if (delay.isNegative() || delay.compareTo(Duration.ofSeconds(1)) > 0) {
            throw new IllegalArgumentException("The delay is " + delay.toMillis() + " ms; use 0 to 1s.");
        }
        if (!(lossPercent >= 0 && lossPercent <= 50)) {
            throw new IllegalArgumentException("The loss is " + lossPercent + " %; use 0 to 50.");
        }
    }

    @Override
    public String toString() {
        return delay.toMillis() + " ms delay and " + lossPercent + " % loss in each direction";
    }
}

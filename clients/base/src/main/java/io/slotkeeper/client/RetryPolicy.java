package io.slotkeeper.client;

import java.time.Duration;
import java.util.Objects;

/**
 * How far an adapter goes before the application hears of a failure.
 *
 * @param patience how long a command waits in all for a node that serves it; the wait for that node's answer, and for Lettuce to
 *     connect to it again, is up to the client's own timeout
 * @param resend what is sent again although it may have run
 */
public record RetryPolicy(Duration patience, Resend resend) {
    /** Five seconds; only reads are sent again. */
    public static final RetryPolicy DEFAULT = new RetryPolicy(Duration.ofSeconds(5), Resend.READS);

    public RetryPolicy {
        Objects.requireNonNull(resend);
        if (patience.isNegative()) {
            throw new IllegalArgumentException("patience is " + patience + "; it cannot be negative");
        }
    }

    public RetryPolicy withPatience(Duration longest) {
        return new RetryPolicy(longest, resend);
    }

    public RetryPolicy withResend(Resend commands) {
        return new RetryPolicy(patience, commands);
    }
}

package io.slotkeeper.client;

import java.time.Duration;
import java.util.Objects;

/**
 * Controls how long an adapter retries a command, and which commands it may run twice, before the application sees a
 * failure. Immutable.
 *
 * <pre>{@code
 * RetryPolicy policy = RetryPolicy.DEFAULT.withPatience(Duration.ofSeconds(10)).withResend(Resend.REPEATABLE);
 * }</pre>
 *
 * <p>The patience is not a command timeout. It does not end the wait for a reply from a node that has received the
 * command, nor the wait while Lettuce reconnects to a node. The Redis client's own timeout limits those.
 *
 * @param patience the retry timeout: the total time that a command waits for a node that can serve it, for example
 *     during a failover; must not be negative
 * @param resend the commands that are retried although they may already have run
 */
public record RetryPolicy(Duration patience, Resend resend) {
    /**
     * The default policy. It retries for five seconds, and repeats only read-only commands when the outcome is unknown.
     */
    public static final RetryPolicy DEFAULT = new RetryPolicy(Duration.ofSeconds(5), Resend.READS);

    public RetryPolicy {
        Objects.requireNonNull(resend);
        if (patience.isNegative()) {
            throw new IllegalArgumentException("patience must not be negative, but is " + patience);
        }
    }

    /**
     * Returns a copy with another retry timeout.
     *
     * @param longest the total time that a command waits for a node that can serve it
     * @throws IllegalArgumentException if the duration is negative
     */
    public RetryPolicy withPatience(Duration longest) {
        return new RetryPolicy(longest, resend);
    }

    /** Returns a copy that retries the given commands when their outcome is unknown. */
    public RetryPolicy withResend(Resend commands) {
        return new RetryPolicy(patience, commands);
    }
}

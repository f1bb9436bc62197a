package io.slotkeeper.client;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Controls how long an adapter retries a command, which commands it may run twice, and whether it confirms writes.
 * Immutable.
 *
 * <pre>{@code
 * RetryPolicy policy = RetryPolicy.DEFAULT.withRetryTimeout(Duration.ofSeconds(10)).withResend(Resend.REPEATABLE);
 * }</pre>
 *
 * <p>The retry timeout is not a command timeout. It does not end the wait for a reply from a node that has received the
 * command, nor the wait while Lettuce reconnects to a node. The Redis client's own timeout limits those.
 *
 * @param retryTimeout the total time that a command waits for a node that can serve it, for example
 *     during a failover; must not be negative
 * @param resend the commands that are retried although they may already have run
 * @param confirmTimeout how long a write waits for its replicas; empty if writes are not confirmed
 */
public record RetryPolicy(Duration retryTimeout, Resend resend, Optional<Duration> confirmTimeout) {
    /** The default of {@link #confirmTimeout}. It outlasts the removal of a dead replica from the in-sync set. */
    public static final Duration DEFAULT_CONFIRM_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The default policy. It retries for five seconds, and repeats only read-only commands when the outcome is unknown.
     */
    public static final RetryPolicy DEFAULT = new RetryPolicy(Duration.ofSeconds(5), Resend.READS);

    public RetryPolicy {
        Objects.requireNonNull(resend);
        if (retryTimeout.isNegative()) {
            throw new IllegalArgumentException("the retry timeout must not be negative, but is " + retryTimeout);
        }
        confirmTimeout.ifPresent(timeout -> {
            if (timeout.toMillis() < 1) {
                throw new IllegalArgumentException("the confirm timeout must be at least 1 ms, but is " + timeout);
            }
        });
    }

    /** Creates a policy that does not confirm writes. */
    public RetryPolicy(Duration retryTimeout, Resend resend) {
        this(retryTimeout, resend, Optional.empty());
    }

    /**
     * Returns a copy with another retry timeout.
     *
     * @param longest the total time that a command waits for a node that can serve it
     * @throws IllegalArgumentException if the duration is negative
     */
    public RetryPolicy withRetryTimeout(Duration longest) {
        return new RetryPolicy(longest, resend, confirmTimeout);
    }

    /** Returns a copy that retries the given commands when their outcome is unknown. */
    public RetryPolicy withResend(Resend commands) {
        return new RetryPolicy(retryTimeout, commands, confirmTimeout);
    }

    /**
     * Returns a copy that confirms writes: the reply to a write reaches the application only when enough replicas have
     * the write for it to survive every automatic failover. Otherwise the write fails with the adapter's
     * {@code OutcomeUnknownException}. The coordinators must run with {@code --write-safety confirmed}.
     *
     * <p>A write that may have run is then never retried, whatever {@link #resend} allows.
     */
    public RetryPolicy withConfirmedWrites() {
        return withConfirmedWrites(DEFAULT_CONFIRM_TIMEOUT);
    }

    /**
     * Returns a copy that confirms writes as {@link #withConfirmedWrites()} describes, with another timeout.
     *
     * @param timeout how long a write waits for its replicas after it has run
     * @throws IllegalArgumentException if the timeout is less than a millisecond
     */
    public RetryPolicy withConfirmedWrites(Duration timeout) {
        return new RetryPolicy(retryTimeout, resend, Optional.of(timeout));
    }

    /** Returns whether this policy confirms writes, and the command with this name may be one. */
    public boolean mustConfirm(String command) {
        return confirmTimeout.isPresent() && CommandNames.isWrite(command);
    }
}

package io.slotkeeper.client.lettuce;

import io.slotkeeper.client.RetryPolicy;

/** What {@link FollowingClusterClient} and {@link FollowingGroupClient} report about themselves. Thread-safe. */
public interface FollowingClient {
    /** Returns the policy with which the client was created. */
    RetryPolicy policy();

    /**
     * Returns how often this client has retried a command after a transient error or a failed connection. Redirections,
     * and commands that only waited in Lettuce's queue, do not count.
     */
    long retryCount();

    /** Returns how many commands have failed with {@link OutcomeUnknownException}. */
    long unknownOutcomeCount();
}

package io.slotkeeper.client.lettuce;

import io.slotkeeper.client.RetryPolicy;

/** What a {@link RetryingCommand} needs from its connection. */
interface Retrier<K, V> {
    RetryPolicy policy();

    /** Returns whether a command can still be sent again. */
    boolean canRetry();

    /** Retries a command when a newer map arrives or the backoff has passed. */
    <T> void dispatchLater(RetryingCommand<K, V, T> command, long backoffMillis);

    void onUnknownOutcome();
}

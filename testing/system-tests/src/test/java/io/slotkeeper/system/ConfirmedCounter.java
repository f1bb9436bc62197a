package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.system.ConfirmingAdapter.Client;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** Increments a key. A reply that is not above the last confirmed one shows that a confirmed write was lost. */
final class ConfirmedCounter {
    private final String key;
    private final Client redis;
    private final Thread thread = new Thread(this::run);
    private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    private final Queue<String> setbacks = new ConcurrentLinkedQueue<>();
    private volatile long confirmed;
    private volatile boolean stopped;

    ConfirmedCounter(ConfirmingAdapter adapter, Client redis) {
        this.key = adapter.name();
        this.redis = redis;
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!stopped) {
            try {
                long value = redis.incr(key);
                if (value <= confirmed) {
                    setbacks.add(value + " after " + confirmed);
                }
                confirmed = value;
            } catch (RuntimeException e) {
                failures.add(e);
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    void awaitProgress() {
        long before = confirmed;
        Await.until(SOON, () -> "writes of " + key + " after " + failures, () -> confirmed > before + 20);
    }

    Collection<RuntimeException> failures() {
        return failures;
    }

    void assertNothingLost() {
        assertThat(setbacks).as(key).isEmpty();
        assertThat(failures).as(key).allMatch(ConfirmingAdapter::isUnknownOutcome);
    }

    void stop() throws InterruptedException {
        stopped = true;
        thread.join(SOON.toMillis());
        redis.close();
        System.out.println(key + " confirmed " + confirmed + " writes; failures: " + failures);
    }
}

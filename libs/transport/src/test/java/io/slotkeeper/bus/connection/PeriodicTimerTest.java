package io.slotkeeper.bus.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeriodicTimerTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** The event loop is blocked for twenty intervals, and only one tick is due afterwards. */
    @Test
    void missedTicksAreSkipped() throws InterruptedException {
        AtomicInteger ticks = new AtomicInteger();
        CountDownLatch counted = new CountDownLatch(1);
        AtomicInteger atOnce = new AtomicInteger();
        context.runOnContext(v -> {
            PeriodicTimer.start(vertx, 50, ticks::incrementAndGet);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            while (System.nanoTime() < end) {
                Thread.onSpinWait();
            }
            // All timers that are already due run before this one.
            vertx.setTimer(1, fired -> {
                atOnce.set(ticks.get());
                counted.countDown();
            });
        });

        assertThat(counted.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(atOnce.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void aFailingTickDoesNotStopTheTimer() throws InterruptedException {
        CountDownLatch ticks = new CountDownLatch(3);
        context.runOnContext(v -> PeriodicTimer.start(vertx, 10, () -> {
            ticks.countDown();
            throw new IllegalStateException("on purpose");
        }));

        assertThat(ticks.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void noTickRunsAfterStop() throws InterruptedException {
        AtomicInteger ticks = new AtomicInteger();
        CountDownLatch later = new CountDownLatch(1);
        context.runOnContext(v -> {
            PeriodicTimer timer = PeriodicTimer.start(vertx, 10, ticks::incrementAndGet);
            timer.stop();
            vertx.setTimer(100, fired -> later.countDown());
        });

        assertThat(later.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(ticks.get()).isZero();
    }
}

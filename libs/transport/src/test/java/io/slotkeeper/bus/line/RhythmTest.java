package io.slotkeeper.bus.line;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RhythmTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** The event loop is blocked for twenty intervals, and only one tick is due afterwards. */
    @Test
    void missedBeatsAreLeftOut() throws InterruptedException {
        AtomicInteger beats = new AtomicInteger();
        CountDownLatch counted = new CountDownLatch(1);
        AtomicInteger atOnce = new AtomicInteger();
        context.runOnContext(v -> {
            PeriodicTimer.start(vertx, 50, beats::incrementAndGet);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            while (System.nanoTime() < end) {
                Thread.onSpinWait();
            }
            // All timers that are already due run before this one.
            vertx.setTimer(1, fired -> {
                atOnce.set(beats.get());
                counted.countDown();
            });
        });

        assertThat(counted.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(atOnce.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void aBeatThatFailsIsNotTheLast() throws InterruptedException {
        CountDownLatch beats = new CountDownLatch(3);
        context.runOnContext(v -> PeriodicTimer.start(vertx, 10, () -> {
            beats.countDown();
            throw new IllegalStateException("on purpose");
        }));

        assertThat(beats.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void noBeatFollowsTheEnd() throws InterruptedException {
        AtomicInteger beats = new AtomicInteger();
        CountDownLatch later = new CountDownLatch(1);
        context.runOnContext(v -> {
            PeriodicTimer rhythm = PeriodicTimer.start(vertx, 10, beats::incrementAndGet);
            rhythm.stop();
            vertx.setTimer(100, fired -> later.countDown());
        });

        assertThat(later.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(beats.get()).isZero();
    }
}

package io.slotkeeper.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private static final int ROUNDS = 5;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aDeferredWarmUpWaitsUntilNoCommandIsInFlight() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two CPUs");
        WarmUp warmUp = WarmUp.start(ROUNDS, true);
        warmUp.beforeServing().await();
        AtomicInteger checks = new AtomicInteger();

        warmUp.finish(vertx, () -> checks.incrementAndGet() <= 2).await();

        assertThat(checks.get()).isEqualTo(ROUNDS + 2);
    }
}

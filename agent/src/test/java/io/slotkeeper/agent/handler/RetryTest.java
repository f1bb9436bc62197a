package io.slotkeeper.agent.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetryTest {
    private static final int MANY = 100_000;

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final AtomicInteger attempts = new AtomicInteger();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void manyAttemptsDoNotOverflowTheStack() throws Exception {
        int result = await(Retry.until(
                () -> Future.succeededFuture(
                        Optional.of(attempts.incrementAndGet()).filter(n -> n == MANY)),
                this::pause));
        assertThat(result).isEqualTo(MANY);
    }

    @Test
    void anAttemptThatThrowsIsTheLast() {
        assertThatThrownBy(() -> await(Retry.until(
                        () -> {
                            if (attempts.incrementAndGet() == 3) {
                                throw new IllegalStateException("third");
                            }
                            return Future.succeededFuture(Optional.empty());
                        },
                        this::pause)))
                .hasRootCauseMessage("third");
        assertThat(attempts).hasValue(3);
    }

    private Future<Void> pause() {
        Promise<Void> over = Promise.promise();
        context.runOnContext(over::complete);
        return over.future();
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}

package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.api.RunningApi;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeferredOutputTest {

    private final Vertx vertx = Vertx.vertx();
    private final List<String> emitted = new ArrayList<>();

    @AfterEach
    void close() {
        RunningApi.await(vertx.close());
    }

    @Test
    void heldOutputIsReleasedInOrder() {
        DeferredOutput output = new DeferredOutput(vertx, 3_600_000);
        output.submit(() -> emitted.add("before"));
        output.hold();
        output.submit(() -> emitted.add("elected"));
        output.submit(() -> emitted.add("activated"));
        assertThat(emitted).containsExactly("before");

        output.release();
        output.submit(() -> emitted.add("after"));

        assertThat(emitted).containsExactly("before", "elected", "activated", "after");
    }

    @Test
    void heldOutputIsReleasedAfterTheTimeout() {
        DeferredOutput output = new DeferredOutput(vertx, 1);
        Promise<String> emittedLater = Promise.promise();

        vertx.runOnContext(now -> {
            output.hold();
            output.submit(() -> emittedLater.complete("elected"));
        });

        assertThat(RunningApi.await(emittedLater.future())).isEqualTo("elected");
    }
}

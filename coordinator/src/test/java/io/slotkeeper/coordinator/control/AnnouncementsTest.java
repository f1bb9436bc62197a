package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.api.RunningApi;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AnnouncementsTest {

    private final Vertx vertx = Vertx.vertx();
    private final List<String> made = new ArrayList<>();

    @AfterEach
    void close() {
        RunningApi.await(vertx.close());
    }

    @Test
    void whatIsHeldBackFollowsInOrder() {
        DeferredOutput announcements = new DeferredOutput(vertx, 3_600_000);
        announcements.submit(() -> made.add("before"));
        announcements.hold();
        announcements.submit(() -> made.add("elected"));
        announcements.submit(() -> made.add("activated"));
        assertThat(made).containsExactly("before");

        announcements.release();
        announcements.submit(() -> made.add("after"));

        assertThat(made).containsExactly("before", "elected", "activated", "after");
    }

    @Test
    void aPromotionThatNeverEndsHoldsNothingBackForGood() {
        DeferredOutput announcements = new DeferredOutput(vertx, 1);
        Promise<String> told = Promise.promise();

        vertx.runOnContext(now -> {
            announcements.hold();
            announcements.submit(() -> told.complete("elected"));
        });

        assertThat(RunningApi.await(told.future())).isEqualTo("elected");
    }
}

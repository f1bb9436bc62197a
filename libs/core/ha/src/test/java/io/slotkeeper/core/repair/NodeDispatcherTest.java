package io.slotkeeper.core.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDispatcherTest {
    private final LoopContext context = new LoopContext(ControlOptions.of(new ClusterSettings(2, 1)));
    private final NodeDispatcher dispatcher = new NodeDispatcher(context);

    private void attempt(RepairRule rule, boolean done) {
        dispatcher.onSent(rule);
        dispatcher.onCompleted(rule, Samples.node(1), done);
    }

    private boolean isBackingOffAt(long millis, RepairRule rule) {
        context.beginStep(new Moment(millis * 1_000_000, Samples.AT + millis));
        return dispatcher.isBackingOff(rule);
    }

    @ParameterizedTest
    @CsvSource({"FOLLOW, 1, 250", "FOLLOW, 8, 250", "FOLLOW, 9, 500", "FOLLOW, 40, 30000", "MEET, 40, 4000"})
    void theBackoffGrowsAfterTheFirstAttemptsUpToALimit(RepairRule rule, int attempts, long backoffMillis) {
        for (int i = 0; i < attempts; i++) {
            attempt(rule, false);
        }

        assertThat(isBackingOffAt(backoffMillis - 1, rule)).isTrue();
        assertThat(isBackingOffAt(backoffMillis, rule)).isFalse();
    }

    @Test
    void aSuccessEndsTheBackoffOfFailedRules() {
        attempt(RepairRule.FOLLOW, false);
        attempt(RepairRule.MEET, true);

        assertThat(dispatcher.isBackingOff(RepairRule.FOLLOW)).isFalse();
        assertThat(dispatcher.isBackingOff(RepairRule.MEET)).isTrue();
    }
}

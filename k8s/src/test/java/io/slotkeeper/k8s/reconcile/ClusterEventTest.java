package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.slotkeeper.k8s.reconcile.Conditions.ClusterEvent;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterEventTest {
    @ParameterizedTest
    @CsvSource({
        "Ready,         False WaitingForPods, True AllShardsServe,        Normal",
        "Ready,         True AllShardsServe,  True AllShardsServe,        -",
        "Ready,         True AllShardsServe,  False ShardsNotServing,     Warning",
        "Ready,         False Unreachable,    False ShardsNotServing,     -",
        "Degraded,      False AsExpected,     True SecretMissing,         Warning",
        "Degraded,      True SecretMissing,   True NotPermitted,          Warning",
        "Degraded,      True NotPermitted,    True NotPermitted,          -",
        "Degraded,      True NotPermitted,    False AsExpected,           -",
        "UpdateBlocked, False AsExpected,     True StepTimedOut,          Warning",
        "Progressing,   False AsExpected,     True Scaling,               -"
    })
    void onlyTheStartOfAConditionProducesAnEvent(String type, String before, String now, String eventType) {
        List<ClusterEvent> all = ClusterEvent.of(List.of(condition(type, before)), List.of(condition(type, now)));
        if (eventType.equals("-")) {
            assertThat(all).isEmpty();
        } else {
            String reason = now.substring(now.indexOf(' ') + 1);
            assertThat(all).containsExactly(new ClusterEvent(eventType.equals("Warning"), reason, "details"));
        }
    }

    private static Condition condition(String type, String statusAndReason) {
        int blank = statusAndReason.indexOf(' ');
        return new ConditionBuilder()
                .withType(type)
                .withStatus(statusAndReason.substring(0, blank))
                .withReason(statusAndReason.substring(blank + 1))
                .withMessage("details")
                .build();
    }
}

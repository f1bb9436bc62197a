package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Condition;
import io.slotkeeper.k8s.reconcile.Conditions.ConditionType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Kubernetes event for a cluster, as {@code kubectl describe} shows it.
 *
 * @param warning whether the user may have to act
 * @param reason the reason of the event; for a changed condition, the condition's reason
 * @param text the message of the event
 */
record ClusterEvent(boolean warning, String reason, String text) {
    /**
     * Returns the events for a change of the conditions. A problem condition causes an event when it becomes true or
     * its reason changes. {@code Ready} causes one whenever its status changes.
     */
    static List<ClusterEvent> of(List<Condition> before, List<Condition> now) {
        return now.stream()
                .flatMap(condition -> of(find(before, condition.getType()), condition))
                .toList();
    }

    private static Stream<ClusterEvent> of(Optional<Condition> before, Condition now) {
        boolean isTrue = isTrue(now);
        boolean wasTrue = before.filter(ClusterEvent::isTrue).isPresent();
        boolean isNew = switch (ConditionType.valueOf(now.getType())) {
            case Progressing, Bootstrapped -> false;
            case Ready -> isTrue != wasTrue;
            case Degraded, ScalingBlocked, UpdateBlocked, BackupFailed, PodsColocated ->
                isTrue && !(wasTrue && before.get().getReason().equals(now.getReason()));
        };
        boolean becameReady = now.getType().equals(ConditionType.Ready.name()) && isTrue;
        return isNew ? Stream.of(new ClusterEvent(!becameReady, now.getReason(), now.getMessage())) : Stream.empty();
    }

    private static boolean isTrue(Condition condition) {
        return condition.getStatus().equals("True");
    }

    private static Optional<Condition> find(List<Condition> conditions, String type) {
        return conditions.stream().filter(each -> each.getType().equals(type)).findFirst();
    }
}

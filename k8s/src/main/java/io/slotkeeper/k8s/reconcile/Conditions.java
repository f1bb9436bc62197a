package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the conditions of a status. A condition keeps its {@code lastTransitionTime} until its status changes. Not
 * thread-safe.
 */
final class Conditions {
    /** Longer messages are truncated. */
    private static final int MAX_MESSAGE_LENGTH = 1024;

    private final List<Condition> before;
    private final long generation;
    private final Instant now;
    private final Map<ConditionType, Condition> conditions = new EnumMap<>(ConditionType.class);

    /** The condition types, in the order in which the status lists them. */
    enum ConditionType {
        /** Every shard is serving. */
        Ready,
        /** The cluster is starting, scaling or being updated. */
        Progressing,
        /** The spec cannot be applied, the coordinators are unreachable, or a shard has a problem. */
        Degraded,
        /** The number of shards or replicas cannot be changed to match the spec. */
        ScalingBlocked,
        /** A change cannot be rolled out, for example because no outdated pod can be replaced. */
        UpdateBlocked,
        /** The last scheduled backup has failed or cannot start. */
        BackupFailed,
        /** One Kubernetes node runs a quorum of the coordinators, or all pods of a shard that has replicas. */
        PodsColocated,
        /** The data of {@code spec.bootstrap} has been loaded. Only a resource with that field has this condition. */
        Bootstrapped
    }

    Conditions(List<Condition> before, long generation, Instant now) {
        this.before = before;
        this.generation = generation;
        this.now = now.truncatedTo(ChronoUnit.SECONDS);
        for (ConditionType type : ConditionType.values()) {
            if (type != ConditionType.Bootstrapped) {
                set(type, false, "AsExpected", "");
            }
        }
    }

    void set(ConditionType type, boolean isTrue, String reason, String message) {
        String status = isTrue ? "True" : "False";
        String since = previous(type)
                .filter(condition -> condition.getStatus().equals(status))
                .map(Condition::getLastTransitionTime)
                .orElse(now.toString());
        conditions.put(
                type,
                new ConditionBuilder()
                        .withType(type.name())
                        .withStatus(status)
                        .withReason(reason)
                        .withMessage(
                                message.length() > MAX_MESSAGE_LENGTH
                                        ? message.substring(0, MAX_MESSAGE_LENGTH)
                                        : message)
                        .withLastTransitionTime(since)
                        .withObservedGeneration(generation)
                        .build());
    }

    boolean isTrue(ConditionType type) {
        return conditions.containsKey(type) && conditions.get(type).getStatus().equals("True");
    }

    /** Keeps a condition as it was, if there was one. */
    void keep(ConditionType type) {
        previous(type).ifPresent(condition -> conditions.put(type, condition));
    }

    private Optional<Condition> previous(ConditionType type) {
        return before.stream()
                .filter(condition -> condition.getType().equals(type.name()))
                .findFirst();
    }

    List<Condition> toList() {
        return new ArrayList<>(conditions.values());
    }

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
            return isNew
                    ? Stream.of(new ClusterEvent(!becameReady, now.getReason(), now.getMessage()))
                    : Stream.empty();
        }

        private static boolean isTrue(Condition condition) {
            return condition.getStatus().equals("True");
        }

        private static Optional<Condition> find(List<Condition> conditions, String type) {
            return conditions.stream()
                    .filter(each -> each.getType().equals(type))
                    .findFirst();
        }
    }
}

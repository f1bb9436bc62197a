package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Why the pods of a StatefulSet are not all ready, as far as Kubernetes says it; the first of these that holds:
 *
 * <pre>
 * 1 a pod cannot be scheduled                the scheduler's sentence
 * 2 a container waits for more than a start  image, configuration, crashes
 * 3 pods are missing                         a quota or an admission refuses them, as an event of the StatefulSet says
 * 4 pods are not ready                       they start
 * </pre>
 */
final class PodTrouble {
    /** Waiting for these is a usual start. */
    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    private PodTrouble() {}

    /**
     * One sentence; absent when all pods are ready.
     *
     * @param whyNoPodIsMade asked when pods are missing; absent when nothing is known
     */
    static Optional<String> of(
            StatefulSet set, List<Pod> pods, Function<StatefulSet, Optional<String>> whyNoPodIsMade) {
        int wanted = set.getSpec().getReplicas();
        int ready = set.getStatus() == null
                ? 0
                : Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0);
        if (ready >= wanted) {
            return Optional.empty();
        }
        Map<String, String> selector = set.getSpec().getSelector().getMatchLabels();
        List<Pod> own = pods.stream()
                .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
                .filter(pod -> pod.getStatus() != null)
                .toList();
        String name = set.getMetadata().getName();
        return own.stream()
                .flatMap(PodTrouble::unschedulable)
                .findFirst()
                .or(() -> own.stream().flatMap(PodTrouble::stuck).findFirst())
                .or(() -> Optional.of(name + " has " + ready + " of " + wanted + " pods ready"
                        + (own.size() < wanted
                                ? ", and " + (wanted - own.size()) + " not made yet"
                                        + whyNoPodIsMade
                                                .apply(set)
                                                .map(text -> ": " + text)
                                                .orElse("")
                                : "")));
    }

    /** Why one pod does not run, and will not before something changes; absent for others. */
    static Optional<String> of(Pod pod) {
        return pod.getStatus() == null
                ? Optional.empty()
                : Stream.concat(unschedulable(pod), stuck(pod)).findFirst();
    }

    /**
     * Whether its server does not run, and will not before something changes: nothing is lost when it is replaced. A server serves and holds
     * keys also while the agent beside it crashes.
     */
    static boolean cannotStart(Pod pod) {
        return of(pod).isPresent()
                && pod.getStatus().getContainerStatuses().stream()
                        .noneMatch(container -> container.getState() != null
                                && container.getState().getRunning() != null);
    }

    private static Stream<String> unschedulable(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("PodScheduled")
                        && condition.getStatus().equals("False"))
                .map(PodCondition::getMessage)
                .map(message -> "pod " + pod.getMetadata().getName() + " finds no machine: " + message);
    }

    private static Stream<String> stuck(Pod pod) {
        PodStatus status = pod.getStatus();
        return Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(container -> container.getState() != null
                        && container.getState().getWaiting() != null
                        && !STARTING.contains(container.getState().getWaiting().getReason()))
                .map(container -> "container " + container.getName() + " of pod "
                        + pod.getMetadata().getName() + " waits: " + waiting(container));
    }

    private static String waiting(ContainerStatus container) {
        var waiting = container.getState().getWaiting();
        return waiting.getMessage() == null ? waiting.getReason() : waiting.getReason() + ", " + waiting.getMessage();
    }
}

package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.label;
import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Explains, from the Kubernetes status, why the pods of a StatefulSet are not all ready. The first matching cause is
 * reported:
 *
 * <ol>
 *   <li>A pod cannot be scheduled. The message quotes the scheduler.
 *   <li>A container is waiting because of its image, its configuration or repeated crashes.
 *   <li>Pods are missing. An event of the StatefulSet shows whether a quota or an admission controller rejected them.
 *   <li>Pods are not ready because they are still starting.
 * </ol>
 */
final class PodDiagnosis {
    /** The waiting reasons of a normal container start. */
    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    private PodDiagnosis() {}

    /**
     * Returns a one-sentence explanation, or empty if all pods are ready.
     *
     * @param podCreationFailure called if pods are missing; returns empty if the cause is unknown
     */
    static Optional<String> of(
            StatefulSet set, List<Pod> pods, Function<StatefulSet, Optional<String>> podCreationFailure) {
        int desired = set.getSpec().getReplicas();
        int ready = set.getStatus() == null
                ? 0
                : Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0);
        if (ready >= desired) {
            return Optional.empty();
        }
        List<Pod> podsOfSet = LivePods.selected(set, pods)
                .filter(pod -> pod.getStatus() != null)
                .toList();
        String name = name(set);
        return podsOfSet.stream()
                .flatMap(PodDiagnosis::unschedulable)
                .findFirst()
                .or(() -> podsOfSet.stream().flatMap(PodDiagnosis::stuck).findFirst())
                .or(() -> Optional.of(name + " has " + ready + " of " + desired + " pods ready"
                        + (podsOfSet.size() < desired
                                ? ", and " + (desired - podsOfSet.size()) + " not created yet"
                                        + podCreationFailure
                                                .apply(set)
                                                .map(text -> ": " + text)
                                                .orElse("")
                                : "")));
    }

    /** Returns why a pod cannot run until its cause is fixed, or empty if the pod is running or starting normally. */
    static Optional<String> of(Pod pod) {
        return pod.getStatus() == null
                ? Optional.empty()
                : Stream.concat(unschedulable(pod), stuck(pod)).findFirst();
    }

    /**
     * Returns whether the pod's server is not running and cannot start until the cause is fixed. Replacing such a pod
     * loses nothing. A crashing agent or sidecar alone does not count, because the server still serves requests and holds keys.
     */
    static boolean cannotStart(Pod pod) {
        return of(pod).isPresent()
                && mainContainer(pod)
                        .filter(container -> container.getState() != null
                                && container.getState().getRunning() != null)
                        .isEmpty();
    }

    /** Returns the status of the container that has the name of the pod's component. The others are sidecars. */
    static Optional<ContainerStatus> mainContainer(Pod pod) {
        String component = label(pod, ResourceNames.COMPONENT);
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(container -> container.getName().equals(component))
                .findFirst();
    }

    private static Stream<String> unschedulable(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("PodScheduled")
                        && condition.getStatus().equals("False"))
                .map(PodCondition::getMessage)
                .map(message -> "pod " + name(pod) + " cannot be scheduled: " + message);
    }

    private static Stream<String> stuck(Pod pod) {
        PodStatus status = pod.getStatus();
        return Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(container -> container.getState() != null
                        && container.getState().getWaiting() != null
                        && !STARTING.contains(container.getState().getWaiting().getReason()))
                .map(container -> "container " + container.getName() + " of pod " + name(pod) + " is waiting: "
                        + waiting(container));
    }

    /** Describes a waiting container. After a crash, its last log line tells more than the kubelet's message. */
    private static String waiting(ContainerStatus container) {
        var waiting = container.getState().getWaiting();
        return waiting.getReason()
                + lastLogLine(container.getLastState())
                        .or(() -> Optional.ofNullable(waiting.getMessage()))
                        .map(text -> ", " + text)
                        .orElse("");
    }

    /** Returns the last log line of a container that has terminated. The state may be null. */
    static Optional<String> lastLogLine(ContainerState state) {
        return Optional.ofNullable(state)
                .map(ContainerState::getTerminated)
                .map(ContainerStateTerminated::getMessage)
                .flatMap(log -> log.lines().filter(line -> !line.isBlank()).reduce((earlier, later) -> later));
    }
}

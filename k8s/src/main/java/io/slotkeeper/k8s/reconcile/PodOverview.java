package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.label;
import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the pods of a cluster show at the end of a reconciliation. Performs no I/O, except through the given function.
 *
 * @param sets the live StatefulSets
 * @param pods the live pods
 * @param podCreationFailure returns why a StatefulSet cannot create its pods, if that is known
 */
record PodOverview(
        List<StatefulSet> sets,
        List<Pod> pods,
        Function<StatefulSet, Optional<String>> podCreationFailure,
        Instant now) {
    /** A new pod has this long to be scheduled, start and sync, before its absence counts as a problem. */
    private static final Duration START_ALLOWANCE = Duration.ofSeconds(90);

    private static final String REVISION = "controller-revision-hash";

    /** Returns why not all pods are ready. A pod that cannot start is named before one that is still starting. */
    Optional<String> whyNotReady() {
        return sets.stream()
                .sorted(Comparator.comparing(
                        set -> podsOf(set).allMatch(pod -> PodDiagnosis.of(pod).isEmpty())))
                .flatMap(set -> PodDiagnosis.of(set, pods, podCreationFailure).stream())
                .findFirst();
    }

    /** Returns why a pod has been unable to start for longer than a start takes. */
    Optional<String> stuckPod() {
        return sets.stream()
                .flatMap(this::podsOf)
                .filter(pod -> !isNew(pod) && !pod.isMarkedForDeletion())
                .flatMap(pod -> PodDiagnosis.of(pod).stream())
                .findFirst();
    }

    /** Returns whether a pod is being replaced in the ordinary way: it is terminating, about to be created, or starting. */
    boolean isRestarting(String name) {
        Optional<Pod> pod =
                pods.stream().filter(each -> name(each).equals(name)).findFirst();
        return pod.map(this::isRestarting)
                .orElseGet(() -> sets.stream()
                        .filter(set -> IntStream.range(0, set.getSpec().getReplicas())
                                .anyMatch(ordinal -> name.equals(name(set) + "-" + ordinal)))
                        .anyMatch(set -> podCreationFailure.apply(set).isEmpty()));
    }

    private boolean isRestarting(Pod pod) {
        // The timestamp is the end of the grace period. A pod that outlives it is on a lost Kubernetes node.
        String deadline = pod.getMetadata().getDeletionTimestamp();
        if (deadline != null) {
            return now.isBefore(Instant.parse(deadline));
        }
        boolean joining = "true".equals(label(pod, ResourceNames.JOINING));
        return isNew(pod)
                && (joining || !Readiness.isPodReady(pod))
                && PodDiagnosis.of(pod).isEmpty();
    }

    /** Returns whether the coordinators may still be starting, or electing their first leader. */
    boolean areCoordinatorsStarting() {
        List<Pod> coordinators = coordinatorSet().stream().flatMap(this::podsOf).toList();
        return coordinators.isEmpty() || coordinators.stream().anyMatch(this::isNew);
    }

    private boolean isNew(Pod pod) {
        return now.isBefore(
                Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(START_ALLOWANCE));
    }

    /**
     * Returns the number of coordinator pods that do not have the current template.
     *
     * @param desired the StatefulSet that has just been applied, which the cache may not show yet
     */
    int outdatedCoordinators(StatefulSet desired) {
        String hash = LivePods.digest(desired.getSpec().getTemplate().getMetadata());
        Optional<String> revision =
                coordinatorSet().map(StatefulSet::getStatus).map(StatefulSetStatus::getUpdateRevision);
        return (int) podsOf(desired)
                .filter(pod -> !hash.equals(LivePods.digest(pod.getMetadata()))
                        || revision.filter(each -> !each.equals(label(pod, REVISION)))
                                .isPresent())
                .count();
    }

    /** Returns which pods would fail together if one Kubernetes node were lost, if the cluster would not survive that. */
    Optional<String> colocation() {
        return sets.stream()
                .sorted(Comparator.comparing(set -> name(set)))
                .filter(set -> set.getSpec().getReplicas() > 1)
                .flatMap(set -> colocation(set).stream())
                .findFirst();
    }

    private Optional<String> colocation(StatefulSet set) {
        int size = set.getSpec().getReplicas();
        boolean redis = StatefulSetSizes.isRedis(set);
        SortedMap<String, List<String>> byNode = new TreeMap<>();
        podsOf(set)
                .filter(pod -> pod.getSpec().getNodeName() != null && !pod.isMarkedForDeletion())
                .forEach(pod -> byNode.computeIfAbsent(pod.getSpec().getNodeName(), node -> new ArrayList<>())
                        .add(name(pod)));
        return byNode.entrySet().stream()
                .filter(node -> node.getValue().size() >= (redis ? size : size / 2 + 1))
                .findFirst()
                .map(node -> node.getValue().stream().sorted().collect(Collectors.joining(", "))
                        + " run on the Kubernetes node "
                        + node.getKey() + ", whose loss would "
                        + (redis ? "take the whole shard down" : "stop all failovers")
                        + ": delete one of these pods when another node has room, or set placement.hosts to Required");
    }

    private Optional<StatefulSet> coordinatorSet() {
        return sets.stream().filter(set -> !StatefulSetSizes.isRedis(set)).findFirst();
    }

    private Stream<Pod> podsOf(StatefulSet set) {
        return LivePods.selected(set, pods);
    }
}

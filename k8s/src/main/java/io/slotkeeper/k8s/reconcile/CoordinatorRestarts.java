package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.annotation;
import static io.slotkeeper.k8s.reconcile.LivePods.name;
import static io.slotkeeper.k8s.reconcile.LivePods.ordinal;
import static io.slotkeeper.k8s.reconcile.LivePods.templateAnnotation;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan.Blocked;
import io.slotkeeper.k8s.roll.RollPlan.Reason;
import io.slotkeeper.k8s.roll.RollPlan.ReplacePod;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Decides which coordinator pods may be restarted with a changed template. Performs no I/O.
 *
 * <p>The StatefulSet replaces the pods one at a time, starting with the highest ordinal, and waits until the pods with
 * higher ordinals are ready. Two cases need help:
 *
 * <ul>
 *   <li>The StatefulSet does not check the pods with lower ordinals. So its update is suspended while one of those is
 *       unavailable.
 *   <li>The StatefulSet would wait forever if the old template cannot start, or if a new Raft group is still waiting
 *       for all its members. The Kubernetes operator deletes such pods itself, also outside the maintenance windows.
 * </ul>
 *
 * @param pods the coordinator pods
 * @param count the desired number of coordinator pods
 * @param formed whether the cluster has ever had a slot map; until then, a coordinator that is not ready has no state
 *     to lose
 */
record CoordinatorRestarts(List<Pod> pods, int count, boolean formed) {
    private boolean isRunning(Pod pod) {
        return formed ? !PodDiagnosis.cannotStart(pod) : Readiness.isPodReady(pod);
    }

    /** Returns the template hash of each running pod, keyed by ordinal. */
    SortedMap<Integer, String> runningTemplateHashes() {
        SortedMap<Integer, String> runningTemplateHashes = new TreeMap<>();
        pods.stream()
                .filter(this::isRunning)
                .forEach(pod -> runningTemplateHashes.put(ordinal(pod), templateHash(pod)));
        return runningTemplateHashes;
    }

    /**
     * Returns whether the StatefulSet must not restart any pod, not even for {@code kubectl rollout restart}. The pod
     * with the highest ordinal does not count, because the StatefulSet waits for that one by itself.
     */
    boolean mustWait() {
        return formed && unavailable().stream().anyMatch(ordinal -> ordinal < count - 1);
    }

    /**
     * Returns the value of the {@link ResourceNames#FIRST_SIZE} annotation. Coordinators read the initial cluster size
     * at startup, so a new size must restart them until the cluster is formed. After that, the annotation keeps its
     * value.
     */
    Optional<String> initialSize(RedisClusterSpec spec, List<StatefulSet> sets) {
        if (!formed) {
            return Optional.of(spec.shards() + "x" + spec.podsPerShard() + "/" + count);
        }
        return sets.stream()
                .map(set -> templateAnnotation(set, ResourceNames.FIRST_SIZE))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns the ordinals of the pods that are missing, terminating or not ready. */
    private List<Integer> unavailable() {
        return IntStream.range(0, count)
                .filter(ordinal -> pods.stream().noneMatch(pod -> ordinal(pod) == ordinal && LivePods.isAvailable(pod)))
                .boxed()
                .toList();
    }

    /**
     * Returns whether this is the only unavailable pod and it suspends the update. The other pods would wait for it
     * forever, and they have a quorum without it.
     */
    private boolean isSoleBlocker(Pod pod) {
        return mustWait() && unavailable().equals(List.of(ordinal(pod)));
    }

    /** Returns the pods to delete so that they are recreated from the template of the given live StatefulSet. */
    List<ReplacePod> podsToDelete(StatefulSet set) {
        return pods.stream()
                .filter(pod -> isOutdated(pod, set) || hasOtherInitialSize(pod, set))
                .filter(pod -> !pod.isMarkedForDeletion() && ordinal(pod) >= partition(set))
                .filter(pod -> !isRunning(pod) || isSoleBlocker(pod))
                .map(pod -> new ReplacePod(name(pod), pod.getMetadata().getUid()))
                .toList();
    }

    /** Returns the reason why outdated pods are not being replaced, if there is one. */
    Optional<Blocked> blocked(StatefulSet set) {
        return blockedByMaintenanceWindow(set).or(() -> blockedByUnavailablePod(set));
    }

    private Optional<Blocked> blockedByUnavailablePod(StatefulSet set) {
        return unavailable().stream()
                .filter(unavailable ->
                        formed && pods.stream().anyMatch(pod -> ordinal(pod) > unavailable && isOutdated(pod, set)))
                .findFirst()
                .map(unavailable -> new Blocked(
                        Reason.CoordinatorAway,
                        name(set) + "-" + unavailable
                                + " is not ready, and no other coordinator is restarted"
                                + " until it is ready: check it with kubectl describe pod"));
    }

    private Optional<Blocked> blockedByMaintenanceWindow(StatefulSet set) {
        return pods.stream()
                .filter(pod -> isOutdated(pod, set) && ordinal(pod) < partition(set))
                .findFirst()
                .map(
                        pod -> new Blocked(
                                Reason.OutsideMaintenanceWindow,
                                name(pod)
                                        + " is outdated, but running coordinators are restarted only during spec.maintenanceWindows"));
    }

    private static boolean isOutdated(Pod pod, StatefulSet set) {
        return !templateHash(pod).equals(templateAnnotation(set, ResourceNames.RENDERED));
    }

    /** A coordinator that waits for the members of a group of another size would wait forever. */
    private boolean hasOtherInitialSize(Pod pod, StatefulSet set) {
        return !formed
                && !Objects.equals(
                        annotation(pod, ResourceNames.FIRST_SIZE), templateAnnotation(set, ResourceNames.FIRST_SIZE));
    }

    private static int partition(StatefulSet set) {
        return Optional.ofNullable(set.getSpec().getUpdateStrategy().getRollingUpdate())
                .map(rolling -> rolling.getPartition())
                .orElse(0);
    }

    private static String templateHash(Pod pod) {
        return Objects.requireNonNullElse(annotation(pod, ResourceNames.RENDERED), "");
    }
}

package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.Roll.Blocked;
import io.slotkeeper.k8s.roll.Roll.Reason;
import io.slotkeeper.k8s.roll.Roll.ReplacePod;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Which coordinators get a changed template now. Their StatefulSet replaces one after the other from the last, each when those of
 * higher ordinals are ready. It does not look at the lower ones, so it is stopped while one of those is away. And it would wait for ever
 * where the old template cannot start, or where a new group waits for all of its members: such pods are replaced here, at any time. Pure.
 *
 * @param pods of coordinators
 * @param count how many there are to be
 * @param formed whether the cluster was ever seen with a slot map: until then a coordinator that is not ready has nothing to lose
 */
record CoordinatorRestarts(List<Pod> pods, int count, boolean formed) {
    private boolean runs(Pod pod) {
        return formed ? !PodTrouble.cannotStart(pod) : LivePods.isReady(pod);
    }

    /** What the pods that run were rendered from, by their ordinals. */
    SortedMap<Integer, String> running() {
        SortedMap<Integer, String> running = new TreeMap<>();
        pods.stream().filter(this::runs).forEach(pod -> running.put(ordinal(pod), rendered(pod)));
        return running;
    }

    /** Whether the StatefulSet must restart none, also not for {@code kubectl rollout restart}. For the last one it waits by itself. */
    boolean mustWait() {
        return formed && away().stream().anyMatch(ordinal -> ordinal < count - 1);
    }

    /** They read the size to form when they start: until it is formed another one restarts them, and afterwards this stays as it is. */
    Optional<String> firstSize(RedisClusterSpec spec, List<StatefulSet> sets) {
        if (!formed) {
            return Optional.of(spec.shards() + "x" + spec.podsPerShard());
        }
        return sets.stream()
                .map(set -> set.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .get(ResourceNames.FIRST_SIZE))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Ordinals of those that are missing, ending or not ready. */
    private List<Integer> away() {
        return IntStream.range(0, count)
                .filter(ordinal -> pods.stream()
                        .noneMatch(pod -> ordinal(pod) == ordinal && LivePods.isReady(pod) && !isEnding(pod)))
                .boxed()
                .toList();
    }

    /** The others would wait for it for ever, and have their majority without it. */
    private boolean aloneHoldsUp(Pod pod) {
        return mustWait() && away().equals(List.of(ordinal(pod)));
    }

    /** Pods to delete, so that they come back as this StatefulSet of the API server says. */
    List<ReplacePod> replaced(StatefulSet set) {
        return pods.stream()
                .filter(pod -> isOutdated(pod, set) && !isEnding(pod) && ordinal(pod) >= partition(set))
                .filter(pod -> !runs(pod) || aloneHoldsUp(pod))
                .map(pod -> new ReplacePod(
                        pod.getMetadata().getName(), pod.getMetadata().getUid()))
                .toList();
    }

    /** Why pods stay outdated. */
    Optional<Blocked> blocked(StatefulSet set) {
        return outsideWindow(set).or(() -> behindOneThatIsAway(set));
    }

    private Optional<Blocked> behindOneThatIsAway(StatefulSet set) {
        return away().stream()
                .filter(away -> formed && pods.stream().anyMatch(pod -> ordinal(pod) > away && isOutdated(pod, set)))
                .findFirst()
                .map(
                        away -> new Blocked(
                                Reason.CoordinatorAway,
                                set.getMetadata().getName() + "-" + away
                                        + " is not ready, and no other coordinator is restarted until it is: see kubectl describe pod"));
    }

    private Optional<Blocked> outsideWindow(StatefulSet set) {
        return pods.stream()
                .filter(pod -> isOutdated(pod, set) && ordinal(pod) < partition(set))
                .findFirst()
                .map(pod -> new Blocked(
                        Reason.OutsideMaintenanceWindow,
                        pod.getMetadata().getName()
                                + " is outdated: coordinators that run are restarted only in the maintenance windows of the"
                                + " spec"));
    }

    private static boolean isOutdated(Pod pod, StatefulSet set) {
        return !rendered(pod)
                .equals(set.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .get(ResourceNames.RENDERED));
    }

    private static boolean isEnding(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    private static int partition(StatefulSet set) {
        return Optional.ofNullable(set.getSpec().getUpdateStrategy().getRollingUpdate())
                .map(rolling -> rolling.getPartition())
                .orElse(0);
    }

    private static String rendered(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getAnnotations().get(ResourceNames.RENDERED), "");
    }

    private static int ordinal(Pod pod) {
        return LivePods.ordinal(pod.getMetadata().getName());
    }
}

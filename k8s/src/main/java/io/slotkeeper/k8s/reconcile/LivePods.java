package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.roll.ShardPods;
import io.slotkeeper.k8s.scale.RedisStatefulSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the pods from the API server into the models that the rolling update and scaling planners use. Performs no
 * I/O.
 */
final class LivePods {
    private LivePods() {}

    /**
     * The annotation that {@code kubectl rollout restart} sets on the template. Every pod that is created afterwards
     * has it too.
     */
    private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /**
     * Returns the desired Redis StatefulSets, each with its current pods.
     *
     * @param existing the live StatefulSets; they are needed because {@code kubectl rollout restart} also makes pods
     *     outdated
     * @param formed whether the cluster has ever had a slot map; until then, a pod that is not ready has no data to
     *     lose
     */
    static List<ShardPods> of(List<HasMetadata> desired, List<StatefulSet> existing, List<Pod> pods, boolean formed) {
        return desired.stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .filter(StatefulSetSizes::isRedis)
                .map(set -> new ShardPods(
                        set.getMetadata().getName(),
                        set.getSpec().getReplicas(),
                        digest(set.getSpec().getTemplate().getMetadata()) + restartedAt(set, existing),
                        podsOf(set, pods, formed)))
                .toList();
    }

    /** Returns the existing Redis StatefulSets, each with its pods. */
    static List<RedisStatefulSet> sets(List<StatefulSet> redisSets, List<Pod> pods) {
        return redisSets.stream()
                .map(set -> new RedisStatefulSet(
                        StatefulSetSizes.number(set),
                        set.getSpec().getReplicas(),
                        podsOf(set, pods, true).stream()
                                .map(pod -> new RedisStatefulSet.Pod(
                                        pod.name(), ordinal(pod.name()), pod.ready() && !pod.terminating()))
                                .sorted(Comparator.comparingInt(RedisStatefulSet.Pod::ordinal))
                                .toList()))
                .toList();
    }

    private static String restartedAt(StatefulSet desired, List<StatefulSet> existing) {
        return existing.stream()
                .filter(set ->
                        set.getMetadata().getName().equals(desired.getMetadata().getName()))
                .map(set -> restartedAt(set.getSpec().getTemplate().getMetadata()))
                .findFirst()
                .orElse("");
    }

    private static String restartedAt(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getAnnotations().get(RESTARTED_AT), "");
    }

    static String digest(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getAnnotations().get(ResourceNames.RENDERED), "");
    }

    static int ordinal(String pod) {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }

    private static List<ShardPods.Pod> podsOf(StatefulSet set, List<Pod> pods, boolean formed) {
        Map<String, String> selector = set.getSpec().getSelector().getMatchLabels();
        return pods.stream()
                .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
                .map(pod -> pod(pod, set, formed))
                .toList();
    }

    private static ShardPods.Pod pod(Pod pod, StatefulSet set, boolean formed) {
        boolean stuck = PodDiagnosis.cannotStart(pod) || (!formed && !isReady(pod));
        return new ShardPods.Pod(
                pod.getMetadata().getName(),
                pod.getMetadata().getUid(),
                stuck && lacksConfigChange(pod, set) ? "" : digest(pod.getMetadata()) + restartedAt(pod.getMetadata()),
                isReady(pod),
                stuck,
                pod.getMetadata().getDeletionTimestamp() != null);
    }

    /**
     * Returns whether a pod lacks a {@code redis.conf} change that was made before the cluster was formed. That makes
     * the pod outdated only if it is stuck. Other pods get the change as a managed setting once the cluster is formed.
     */
    private static boolean lacksConfigChange(Pod pod, StatefulSet set) {
        String desired =
                set.getSpec().getTemplate().getMetadata().getAnnotations().get(ResourceNames.CORRECTED);
        return desired != null
                && !desired.equals(pod.getMetadata().getAnnotations().get(ResourceNames.CORRECTED));
    }

    /** Returns the ready pods in the shards that these actions affect, except for the pods that the actions replace. */
    static List<Pod> otherPodsInShards(List<RollPlan.Action> actions, Optional<CoordinatorsView> view, List<Pod> pods) {
        Set<String> names = actions.stream()
                .flatMap(action -> view.stream().flatMap(snapshot -> otherPodsInShards(action, snapshot)))
                .collect(Collectors.toSet());
        return pods.stream()
                .filter(pod -> names.contains(pod.getMetadata().getName()) && isReady(pod))
                .toList();
    }

    private static Stream<String> otherPodsInShards(RollPlan.Action action, CoordinatorsView snapshot) {
        if (action instanceof RollPlan.SwitchOver switchover) {
            return snapshot.nodesOf(switchover.shard()).stream().map(CoordinatorsView.Node::agent);
        }
        String replaced = ((RollPlan.ReplacePod) action).pod();
        return snapshot.node(replaced).flatMap(CoordinatorsView.Node::shard).map(snapshot::nodesOf).stream()
                .flatMap(List::stream)
                .map(CoordinatorsView.Node::agent)
                .filter(agent -> !agent.equals(replaced));
    }

    static boolean isReady(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }
}

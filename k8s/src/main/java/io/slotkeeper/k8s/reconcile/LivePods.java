package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.roll.RollPlanner.ShardPods;
import io.slotkeeper.k8s.scale.ScalePlanner.RedisStatefulSet;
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
                        name(set),
                        set.getSpec().getReplicas(),
                        digest(set.getSpec().getTemplate().getMetadata()) + restartedAt(set, existing),
                        selected(set, pods).map(pod -> pod(pod, set, formed)).toList()))
                .toList();
    }

    /** Returns the existing Redis StatefulSets, each with its pods. */
    static List<RedisStatefulSet> sets(List<StatefulSet> redisSets, List<Pod> pods) {
        return redisSets.stream()
                .map(set -> new RedisStatefulSet(
                        StatefulSetSizes.number(set),
                        selected(set, pods)
                                .sorted(Comparator.comparingInt(LivePods::ordinal))
                                .map(pod -> new RedisStatefulSet.Pod(name(pod), ordinal(pod), isAvailable(pod)))
                                .toList()))
                .toList();
    }

    private static String restartedAt(StatefulSet desired, List<StatefulSet> existing) {
        return existing.stream()
                .filter(set -> name(set).equals(name(desired)))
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

    /** Returns the ordinal of a pod, or of its volume claim. */
    static int ordinal(HasMetadata resource) {
        String name = name(resource);
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }

    private static ShardPods.Pod pod(Pod pod, StatefulSet set, boolean formed) {
        boolean stuck = PodDiagnosis.cannotStart(pod) || (!formed && !Readiness.isPodReady(pod));
        return new ShardPods.Pod(
                name(pod),
                pod.getMetadata().getUid(),
                stuck && lacksConfigChange(pod, set) ? "" : digest(pod.getMetadata()) + restartedAt(pod.getMetadata()),
                Readiness.isPodReady(pod),
                stuck,
                pod.isMarkedForDeletion());
    }

    /**
     * Returns whether a pod lacks a {@code redis.conf} change that was made before the cluster was formed. That makes
     * the pod outdated only if it is stuck. Other pods get the change as a managed setting once the cluster is formed.
     */
    private static boolean lacksConfigChange(Pod pod, StatefulSet set) {
        String desired = templateAnnotation(set, ResourceNames.CORRECTED);
        return desired != null && !desired.equals(annotation(pod, ResourceNames.CORRECTED));
    }

    /** Returns the ready pods in the shards that these actions affect, except for the pods that the actions replace. */
    static List<Pod> otherPodsInShards(List<RollPlan.Action> actions, Optional<CoordinatorsView> view, List<Pod> pods) {
        Set<String> names = actions.stream()
                .flatMap(action -> view.stream().flatMap(snapshot -> otherPodsInShards(action, snapshot)))
                .collect(Collectors.toSet());
        return pods.stream()
                .filter(pod -> names.contains(name(pod)) && Readiness.isPodReady(pod))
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

    /** Returns whether a pod is ready and not terminating. */
    static boolean isAvailable(Pod pod) {
        return Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
    }

    /** Returns the pods that a StatefulSet selects. */
    static Stream<Pod> selected(StatefulSet set, List<Pod> pods) {
        Map<String, String> selector = set.getSpec().getSelector().getMatchLabels();
        return pods.stream()
                .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()));
    }

    /** Returns the pods of one component, such as {@link ResourceNames#REDIS}. */
    static List<Pod> ofComponent(List<Pod> pods, String component) {
        return pods.stream()
                .filter(pod -> component.equals(label(pod, ResourceNames.COMPONENT)))
                .toList();
    }

    static String name(HasMetadata resource) {
        return resource.getMetadata().getName();
    }

    /** Returns the value of a label, or null. */
    static String label(HasMetadata resource, String key) {
        return resource.getMetadata().getLabels().get(key);
    }

    /** Returns the value of an annotation, or null. */
    static String annotation(HasMetadata resource, String key) {
        return resource.getMetadata().getAnnotations().get(key);
    }

    /** Returns the value of an annotation in the pod template, or null. */
    static String templateAnnotation(StatefulSet set, String key) {
        return set.getSpec().getTemplate().getMetadata().getAnnotations().get(key);
    }

    static String address(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}

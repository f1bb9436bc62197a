package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.label;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes which Redis StatefulSets must exist now, and how many pods each must have. The result covers both the spec
 * and the nodes that are still in the slot map. So pods are created before the coordinators use them, and are removed
 * only after the coordinators have removed their nodes.
 */
final class StatefulSetSizes {
    private StatefulSetSizes() {}

    /**
     * Returns the pod count of each StatefulSet, keyed by StatefulSet number.
     *
     * @param redisSets the existing Redis StatefulSets; none is scaled down while the coordinators do not answer
     * @param formed whether the cluster has ever had a slot map
     */
    static SortedMap<Integer, Integer> of(
            RedisClusterSpec spec,
            ResourceNames names,
            List<StatefulSet> redisSets,
            Optional<CoordinatorsView> anyView,
            boolean formed) {
        Optional<CoordinatorsView> view =
                anyView.filter(snapshot -> snapshot.leader().isPresent());
        SortedMap<Integer, Integer> pods = new TreeMap<>();
        for (int number = 0; number < spec.shards(); number++) {
            pods.put(number, spec.podsPerShard());
        }
        boolean unformed = !formed && view.isPresent() && view.get().shards().isEmpty();
        if (!unformed && view.filter(StatefulSetSizes::mayShrink).isEmpty()) {
            redisSets.forEach(set -> pods.merge(number(set), set.getSpec().getReplicas(), Math::max));
        }
        Map<Integer, Integer> present = new TreeMap<>();
        redisSets.forEach(set -> present.put(number(set), set.getSpec().getReplicas()));
        view.ifPresent(snapshot ->
                needed(names, snapshot, present).forEach((number, needed) -> pods.merge(number, needed, Math::max)));
        return pods;
    }

    /**
     * Returns whether the coordinators' view allows scaling down. It does not if they have lost their slot map. It also
     * does not while an operation is in progress, because a removed node is still being flushed and forgotten after it
     * has left the map.
     */
    private static boolean mayShrink(CoordinatorsView view) {
        return !view.shards().isEmpty()
                && view.operations().stream().noneMatch(CoordinatorsView.Operation::isInProgress);
    }

    /**
     * Returns the minimum pod count of each StatefulSet. A pod must stay if its node is in a shard or holds stray keys,
     * and so must all pods with lower ordinals. An unknown key count keeps an existing pod, but does not recreate a
     * removed one.
     */
    private static Map<Integer, Integer> needed(
            ResourceNames names, CoordinatorsView snapshot, Map<Integer, Integer> present) {
        Pattern pod = Pattern.compile("(.+)-([0-9]{1,4})");
        Map<Integer, Integer> needed = new TreeMap<>();
        for (CoordinatorsView.Node node : snapshot.nodes()) {
            Matcher name = pod.matcher(node.agent());
            Optional<Integer> number = name.matches() ? names.shardOfSet(name.group(1)) : Optional.empty();
            if (number.isPresent()) {
                int set = number.get();
                int ordinal = Integer.parseInt(name.group(2));
                boolean exists = ordinal < present.getOrDefault(set, 0);
                if (node.shard().isPresent() || (exists ? node.mayHoldStrayKeys() : node.holdsStrayKeys())) {
                    needed.merge(set, 1 + ordinal, Math::max);
                }
            }
        }
        return needed;
    }

    /** Returns the number in the name of a Redis StatefulSet. */
    static int number(StatefulSet set) {
        return Integer.parseInt(label(set, ResourceNames.SHARD_SET));
    }

    /** Returns whether a StatefulSet runs Redis pods. */
    static boolean isRedis(StatefulSet set) {
        return ResourceNames.REDIS.equals(label(set, ResourceNames.COMPONENT));
    }
}

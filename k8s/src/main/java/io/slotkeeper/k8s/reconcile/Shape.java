package io.slotkeeper.k8s.reconcile;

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
 * Which StatefulSets of Redis pods there are to be now, with how many pods: what the spec asks for, and what is still part of
 * the slot map. So pods are made before the coordinators use them, and removed after the coordinators let them go.
 */
record Shape(RedisClusterSpec spec, ResourceNames names, Optional<CoordinatorsView> view) {
    /**
     * Pods by the number of their StatefulSet.
     *
     * @param redisSets all that are there: nothing is taken from them while the coordinators do not answer
     * @param formed whether the cluster was ever seen with a slot map
     */
    static SortedMap<Integer, Integer> of(
            RedisClusterSpec spec,
            ResourceNames names,
            List<StatefulSet> redisSets,
            Optional<CoordinatorsView> view,
            boolean formed) {
        return new Shape(spec, names, view.filter(known -> known.leader().isPresent())).podsBySet(redisSets, formed);
    }

    private SortedMap<Integer, Integer> podsBySet(List<StatefulSet> redisSets, boolean formed) {
        SortedMap<Integer, Integer> pods = new TreeMap<>();
        for (int number = 0; number < spec.shards(); number++) {
            pods.put(number, spec.podsPerShard());
        }
        boolean unformed = !formed && view.isPresent() && view.get().shards().isEmpty();
        if (!unformed && !mayShrink()) {
            redisSets.forEach(set -> pods.merge(number(set), set.getSpec().getReplicas(), Math::max));
        }
        Map<Integer, Integer> present = new TreeMap<>();
        redisSets.forEach(set -> present.put(number(set), set.getSpec().getReplicas()));
        view.ifPresent(
                known -> needed(known, present).forEach((number, needed) -> pods.merge(number, needed, Math::max)));
        return pods;
    }

    /**
     * Only by what the coordinators say: not when they have lost their map, and not while an operation is under way, since nodes
     * that leave a shard are still emptied and forgotten when the map is without them already.
     */
    private boolean mayShrink() {
        return view.filter(known -> !known.shards().isEmpty())
                .filter(known -> known.operations().stream().noneMatch(CoordinatorsView.Operation::isUnderWay))
                .isPresent();
    }

    /** Pods that must stay since they are in a shard or hold keys that none has, and those of lower ordinals with them. A doubt keeps a pod, and brings none back. */
    private Map<Integer, Integer> needed(CoordinatorsView known, Map<Integer, Integer> present) {
        Pattern pod = Pattern.compile(Pattern.quote(names.cluster()) + "-shard-([0-9]{1,4})-([0-9]{1,4})");
        Map<Integer, Integer> needed = new TreeMap<>();
        for (CoordinatorsView.Node node : known.nodes()) {
            Matcher name = pod.matcher(node.agent());
            if (name.matches()) {
                int set = Integer.parseInt(name.group(1));
                int ordinal = Integer.parseInt(name.group(2));
                boolean there = ordinal < present.getOrDefault(set, 0);
                if (node.shard().isPresent() || (there ? node.mayHoldStrayKeys() : node.holdsStrayKeys())) {
                    needed.merge(set, 1 + ordinal, Math::max);
                }
            }
        }
        return needed;
    }

    /** The number in a StatefulSet's name. */
    static int number(StatefulSet set) {
        return Integer.parseInt(set.getMetadata().getLabels().get(ResourceNames.SHARD_SET));
    }

    /** Whether a StatefulSet is one of Redis pods. */
    static boolean isRedis(StatefulSet set) {
        return ResourceNames.REDIS.equals(set.getMetadata().getLabels().get(ResourceNames.COMPONENT));
    }
}

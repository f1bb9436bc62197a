package io.slotkeeper.k8s.scale;

import java.util.List;

/**
 * An existing Redis StatefulSet, as the scaling planner sees it.
 *
 * @param number the number of the StatefulSet, starting at 0
 * @param replicas the desired number of pods
 * @param pods the existing pods, sorted by ordinal
 */
public record RedisStatefulSet(int number, int replicas, List<Pod> pods) {
    public RedisStatefulSet {
        pods = List.copyOf(pods);
    }

    /**
     * A Redis pod.
     *
     * @param name the name of the pod, which is also the name of its agent
     * @param ordinal the pod's ordinal in its StatefulSet
     * @param ready whether the pod is ready and not terminating
     */
    public record Pod(String name, int ordinal, boolean ready) {}
}

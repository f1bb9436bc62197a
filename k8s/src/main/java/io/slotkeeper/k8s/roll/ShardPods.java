package io.slotkeeper.k8s.roll;

import java.util.List;

/**
 * The pods of one Redis StatefulSet, as the rolling update sees them.
 *
 * @param name the name of the StatefulSet
 * @param replicas the desired number of pods
 * @param desiredDigest the template hash that the spec yields
 * @param pods the existing pods
 */
public record ShardPods(String name, int replicas, String desiredDigest, List<Pod> pods) {
    public ShardPods {
        pods = List.copyOf(pods);
    }

    /**
     * A Redis pod.
     *
     * @param name the name of the pod, which is also the name of its agent
     * @param uid the UID, which distinguishes pods that have the same name
     * @param digest the hash of the template from which the pod was created
     * @param ready whether the pod is ready: its server is a serving primary or a replica that is in sync
     * @param stuck whether the pod cannot run until its cause is fixed, or is not ready in a cluster that was never
     *     formed
     * @param terminating whether the pod is terminating
     */
    public record Pod(String name, String uid, String digest, boolean ready, boolean stuck, boolean terminating) {}

    /** Returns whether a pod was created from a different template than the spec yields. */
    boolean isOutdated(Pod pod) {
        return !pod.digest().equals(desiredDigest);
    }

    /** Returns whether any pod must be replaced. */
    public boolean hasOutdated() {
        return pods.stream().anyMatch(this::isOutdated);
    }

    /** Returns whether all pods exist and are ready. */
    public boolean isFullyReady() {
        return pods.size() == replicas && pods.stream().allMatch(pod -> pod.ready() && !pod.terminating());
    }
}

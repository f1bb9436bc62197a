package io.slotkeeper.core.observation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;

/** Explains why this coordinator group refuses a request that needs a managed cluster, and what to do about it. */
public final class NotManaging {
    private NotManaging() {}

    /**
     * Returns the text of the refusal. Applies only while {@link ClusterModel#isManaging} is false.
     *
     * @param action what was requested, as an infinitive such as {@code run operations}
     */
    public static String refusal(ClusterModel cluster, String action) {
        String cannot = " and cannot " + action + "; ";
        return switch (cluster.management().mode()) {
            case TAKING_OVER ->
                "Slotkeeper is still adopting the cluster" + cannot + "try again when the adoption is complete";
            case HANDING_BACK ->
                "Slotkeeper is releasing the cluster" + cannot + "see `slotkeeper status` for the progress";
            case IN_CHARGE, OBSERVING ->
                cluster.isSuperseded()
                        ? "this coordinator group has been superseded" + cannot
                                + "send the request to the group that the agents obey, and adopt the cluster only if that group is gone"
                        : "Slotkeeper only observes this cluster" + cannot
                                + "adopt the cluster first with `slotkeeper adopt`";
        };
    }

    /** Like {@link #refusal(ClusterModel, String)}, while {@link ClusterModel#isManaging(Shard)} is false. */
    public static String refusal(ClusterModel cluster, Shard shard, String action) {
        return cluster.isManaging()
                ? "Slotkeeper does not manage group " + shard.id() + " and cannot " + action
                        + "; adopt it first with `slotkeeper adopt --group " + shard.id() + "`"
                : refusal(cluster, action);
    }

    /** Throws the {@linkplain #refusal(ClusterModel, String) refusal} unless the cluster is managed. */
    public static void check(ClusterModel cluster, String action) {
        if (!cluster.isManaging()) {
            throw new RefusedException(RefusalCode.NOT_IN_CHARGE, refusal(cluster, action));
        }
    }
    /** Like {@link #check(ClusterModel, String)}, for a shard or group. */
    public static void check(ClusterModel cluster, Shard shard, String action) {
        if (!cluster.isManaging(shard)) {
            throw new RefusedException(RefusalCode.NOT_IN_CHARGE, refusal(cluster, shard, action));
        }
    }
}

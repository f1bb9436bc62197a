package io.slotkeeper.core.protocol;

/**
 * The feature levels, one for each release that changed what processes store or send. Like Kafka's {@code metadata.version}, the level of a
 * cluster is committed once all its coordinators have announced it, and the leader uses no feature above it. Agents announce theirs in each
 * {@link Heartbeat}. Levels are plain numbers, so that the level of a later release compares correctly.
 */
public final class FeatureLevel {

    /** Release 0.4.0: the feature level and the identity of data in the Raft log, and removed nodes that have a new ID. */
    public static final int V0_4 = 3;

    /** Release 0.5.0: lease timers, the bounds of each shard's data in the Raft log, and commands that name the server's process. */
    public static final int V0_5 = 4;

    /** The level of this release. */
    public static final int LATEST = V0_5;

    /**
     * The level of the oldest release that can run together with this one. Its features need no check, and the leader dismisses agents
     * below it. The stored data of all earlier releases still opens.
     */
    public static final int OLDEST = V0_4;

    private FeatureLevel() {}
}

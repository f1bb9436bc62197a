package io.slotkeeper.core.options;

import io.slotkeeper.core.plan.Grouping;

/**
 * What is done where people may differ in what they want; the same on all coordinators.
 *
 * @param writeSafety what stops a primary that is cut off from everybody
 * @param shardLoss what is done about a shard whose nodes are all gone
 * @param foreignChange what is done about slots that somebody moves by other means, and declarations that are changed at one node
 * @param spares what is done with nodes that are in no shard
 * @param grouping which nodes of a new cluster become one shard
 */
public record Policies(
        WriteSafety writeSafety,
        ShardLoss shardLoss,
        ForeignChangePolicy foreignChange,
        SparePolicy spares,
        Grouping grouping) {
    /** What a coordinator does that nobody has told anything. */
    public static final Policies DEFAULTS = new Policies(
            WriteSafety.LEASE, ShardLoss.waiting(), ForeignChangePolicy.REVERT, SparePolicy.WAIT, Grouping.SPREAD);

    /** A copy with another write safety. */
    public Policies with(WriteSafety other) {
        return new Policies(other, shardLoss, foreignChange, spares, grouping);
    }

    /** A copy with another policy for lost shards. */
    public Policies with(ShardLoss other) {
        return new Policies(writeSafety, other, foreignChange, spares, grouping);
    }

    /** A copy with another policy for slots that somebody moves by other means. */
    public Policies with(ForeignChangePolicy other) {
        return new Policies(writeSafety, shardLoss, other, spares, grouping);
    }

    /** A copy with another policy for nodes that are in no shard. */
    public Policies with(SparePolicy other) {
        return new Policies(writeSafety, shardLoss, foreignChange, other, grouping);
    }

    /** A copy with another grouping. */
    public Policies with(Grouping other) {
        return new Policies(writeSafety, shardLoss, foreignChange, spares, other);
    }
}

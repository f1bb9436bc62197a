package io.slotkeeper.core.plan;

import java.util.Locale;

/** The strategies for distributing slots over shards. Each strategy is a pure function. */
public enum Placement {
    /** Keeps each shard within one slot of its weighted share, and moves as few slots as possible. */
    BALANCED {
        @Override
        Ownership place(Ownership current, ShardWeights weights) {
            return BalancedPlacement.place(current, weights);
        }

        @Override
        Ownership drain(Ownership current, String shard, ShardWeights weights) {
            return BalancedPlacement.drain(current, shard, weights);
        }
    },
    /**
     * Uses consistent hashing with bounded load. The same shards always get the same slots, regardless of the previous
     * assignment.
     */
    RING {
        @Override
        Ownership place(Ownership current, ShardWeights weights) {
            return RingPlacement.place(current, weights);
        }

        @Override
        Ownership drain(Ownership current, String shard, ShardWeights weights) {
            return RingPlacement.drain(current, shard, weights);
        }
    },
    /**
     * Gives each shard as many slots as {@link #BALANCED}, but in one contiguous range. It moves additional keys only
     * to keep the slot map short.
     */
    MERGED {
        @Override
        Ownership place(Ownership current, ShardWeights weights) {
            return MergedPlacement.place(BALANCED.place(current, weights));
        }

        @Override
        Ownership drain(Ownership current, String shard, ShardWeights weights) {
            return BALANCED.drain(current, shard, weights);
        }
    };

    /** Returns the desired assignment of all slots that currently have an owner. */
    abstract Ownership place(Ownership current, ShardWeights weights);

    /**
     * Returns the assignment after all slots of one shard have gone to the other shards, which keep their own slots.
     */
    abstract Ownership drain(Ownership current, String shard, ShardWeights weights);

    /** Returns the name used in settings and user output. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

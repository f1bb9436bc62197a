package io.slotkeeper.core.request;

import io.slotkeeper.core.map.Node;

/** What became of a {@link PromotionRequest}. */
public sealed interface PromotionResult extends Result
        permits PromotionResult.Promoted, PromotionResult.Planned, Result.Refused {
    /**
     * The new primary is active.
     *
     * @param version version of the slot map that says so
     * @param primary the new primary
     * @param tookMicros from the request's arrival at the leader to the verified promotion
     * @param blockedMicros switchover: how long writes were paused; 0 for a failover
     * @param loss what it costs, in a sentence
     */
    record Promoted(long version, Node primary, long tookMicros, long blockedMicros, String loss)
            implements PromotionResult {}

    /**
     * What a request that was no dry run would do.
     *
     * @param version version of the slot map that this was planned for
     * @param primary who would be promoted
     * @param loss what it would cost, in a sentence
     */
    record Planned(long version, Node primary, String loss) implements PromotionResult {}
}

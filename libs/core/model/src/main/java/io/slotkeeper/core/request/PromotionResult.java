package io.slotkeeper.core.request;

import io.slotkeeper.core.map.Node;

/** The result of a {@link PromotionRequest}. */
public sealed interface PromotionResult extends Result
        permits PromotionResult.Promoted, PromotionResult.Planned, Result.Refused {
    /**
     * The new primary is active.
     *
     * @param version the version of the slot map that contains the new primary
     * @param primary the new primary
     * @param tookMicros the time from the request's arrival at the leader to the verified promotion
     * @param blockedMicros how long a switchover paused writes; 0 for a failover
     * @param loss a sentence about the data loss
     */
    record Promoted(long version, Node primary, long tookMicros, long blockedMicros, String loss)
            implements PromotionResult {}

    /**
     * The result of a dry run.
     *
     * @param version the version of the slot map that the plan is based on
     * @param primary the replica that would be promoted
     * @param loss a sentence about the expected data loss
     */
    record Planned(long version, Node primary, String loss) implements PromotionResult {}
}

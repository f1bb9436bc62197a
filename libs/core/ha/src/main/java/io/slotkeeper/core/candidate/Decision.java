package io.slotkeeper.core.candidate;

import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;

/** The failover decision for a shard, with its reason. */
public sealed interface Decision {
    /** No finding calls for a promotion. */
    record NoAction() implements Decision {}

    /**
     * A replica must be promoted.
     *
     * @param finding the finding that calls for the promotion
     * @param candidate the replica to promote
     * @param estimatedLossBytes the candidate's last reported replication lag, 0 or more; -1 if unknown
     */
    record Promote(Finding finding, ObservedNode candidate, long estimatedLossBytes) implements Decision {}

    /**
     * A finding calls for a promotion, but a guard prevents it.
     *
     * @param finding the finding that calls for the promotion
     * @param reason the guard that prevents it
     * @param text the explanation for the operator
     */
    record Skip(Finding finding, SkipReason reason, String text) implements Decision {}
}

package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Guard;
import java.util.Optional;

/** Checks promotions against the peer leases that the agent has granted. Runs on the agent's event loop. */
public interface PromotionGuard {
    /**
     * Returns why the promotion must be refused for now; empty if it may proceed. After this call, the agent grants no
     * peer lease to another primary.
     */
    Optional<String> checkPromotion(AgentCommand.Promote command);

    /**
     * Records that the node is about to be promoted. If this is the newest promote command, the node may serve for one
     * lease, starting now.
     */
    void onPromoting(AgentCommand.Promote command, Guard guard);
}

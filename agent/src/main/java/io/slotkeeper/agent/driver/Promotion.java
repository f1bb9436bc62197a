package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * The steps of a promotion that depend on the server's mode. The agent calls {@link #prepare}, waits until the node has
 * read the replication stream, and checks the peer leases that it has granted. It then calls {@link #obstacle} and
 * {@link #execute} in one event loop iteration.
 */
public interface Promotion {
    /**
     * Waits until the node has the information that it needs for a promotion. Completes with a reason if that times
     * out.
     */
    Future<Optional<String>> prepare(AgentCommand.Promote command);

    /** Returns why the node must not be promoted, based on its last known state; empty if it may be. Sends nothing. */
    Optional<String> obstacle(AgentCommand.Promote command);

    /**
     * Promotes the node and reads its state in the same round trip. That state decides the outcome, so the command is
     * idempotent. A replica whose full syncs are blocked gets {@link RedisRequest#MARK_AS_ELECTED} first.
     *
     * @param tracker must wrap the replies to every command that may promote the node
     * @param stillAllowed must be checked before each further attempt
     */
    Future<Outcome> execute(
            AgentCommand.Promote command, UnaryOperator<Future<List<NodeReply>>> tracker, BooleanSupplier stillAllowed);
}

package io.slotkeeper.agent.handler;

import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;

/** Executes agent commands. Runs on the agent's event loop and never blocks it. Every command is idempotent. */
@FunctionalInterface
public interface CommandHandler {
    /**
     * Executes the command. Fails with {@link io.slotkeeper.agent.node.NodeLostException} if the node does not reply.
     */
    Future<Outcome> handle(AgentCommand command, Validity validity);
}

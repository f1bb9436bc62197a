package io.slotkeeper.agent.handler;

import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;

/**
 * Executes one type of agent command. Runs on the agent's event loop and never blocks it. Handlers are idempotent.
 *
 * @param <O> the command type
 */
@FunctionalInterface
public interface CommandHandler<O extends AgentCommand> {
    /**
     * Executes the command. Fails with {@link io.slotkeeper.agent.node.NodeLostException} if the node does not reply.
     */
    Future<Outcome> handle(O command, Validity validity);
}

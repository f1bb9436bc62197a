package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;

/** Command handlers by command type. */
public final class Handlers implements NodeDriver.Registry {
    private final Map<CommandType, CommandHandler<AgentCommand>> handlers = new EnumMap<>(CommandType.class);

    @Override
    public <O extends AgentCommand> void on(CommandType type, Class<O> kind, CommandHandler<O> handler) {
        handlers.put(type, (command, validity) -> handler.handle(kind.cast(command), validity));
    }

    boolean has(CommandType type) {
        return handlers.containsKey(type);
    }

    /** Executes a command, or fails it with the given text if it has no handler. */
    public Future<Outcome> handle(AgentCommand command, Validity validity, Supplier<String> unsupported) {
        CommandHandler<AgentCommand> handler = handlers.get(command.type());
        return handler == null
                ? Future.succeededFuture(Outcome.failed(unsupported.get()))
                : handler.handle(command, validity);
    }
}

package io.slotkeeper.client.jedis;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.List;
import java.util.function.Supplier;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.executors.CommandExecutor;

/** Executes commands on the primary of a group, and retries them as {@link RetryingExecutor} does. Thread-safe. */
final class GroupExecutor implements CommandExecutor {
    private final GroupConnectionProvider primary;
    private final SlotMapSubscription slots;
    private final RetryPolicy policy;
    private final InFlightCommands inFlight;

    GroupExecutor(GroupConnectionProvider primary, SlotMapSubscription slots, RetryPolicy policy) {
        this.primary = primary;
        this.slots = slots;
        this.policy = policy;
        this.inFlight = new InFlightCommands(slots, MapChange::abandoned);
    }

    @Override
    public <T> T executeCommand(CommandObject<T> command) {
        RetryWait retryWait = null;
        while (true) {
            SlotMap known = slots.map();
            try {
                return attempt(command, retryWait == null ? primary.retryWait() : retryWait);
            } catch (JedisException e) {
                // The retry timeout starts at a failure, because a blocking command may have waited for any time.
                if (retryWait == null || ErrorReply.endsConnection(e.getMessage())) {
                    retryWait = primary.retryWait();
                }
                RetryingExecutor.awaitRetry(policy, command, known, e, retryWait);
            }
        }
    }

    private <T> T attempt(CommandObject<T> command, RetryWait retryWait) {
        if (primary.isBatched(command.getArguments()) && !JedisInternals.preparesConnection(command)) {
            return command.getBuilder().build(primary.pool().batcher().run(command.getArguments(), this::runPipeline));
        }
        try (Connection connection = primary.connect(retryWait)) {
            return run(connection, () -> connection.executeCommand(command));
        }
    }

    private List<Object> runPipeline(Connection connection, List<CommandArguments> commands) {
        return run(connection, () -> {
            commands.forEach(connection::sendCommand);
            return connection.getMany(commands.size());
        });
    }

    private <T> T run(Connection connection, Supplier<T> exchange) {
        inFlight.begin(connection);
        try {
            return exchange.get();
        } catch (JedisDataException e) {
            if (ErrorReply.endsConnection(e.getMessage())) {
                connection.setBroken();
            }
            throw e;
        } finally {
            inFlight.end(connection);
            if (connection.isBroken()) {
                primary.dropIdle();
            }
        }
    }

    @Override
    public void close() {
        inFlight.close();
        primary.close();
    }
}

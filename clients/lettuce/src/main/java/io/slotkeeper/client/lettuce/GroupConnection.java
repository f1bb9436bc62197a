package io.slotkeeper.client.lettuce;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisException;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.protocol.PushHandler;
import io.lettuce.core.protocol.RedisCommand;
import io.slotkeeper.client.lettuce.RetryingCommand.Retrier;
import java.time.Duration;
import java.util.Locale;

/**
 * A connection to the primary of a group. It wraps each command in a {@link RetryingCommand}, unless the command is part
 * of a {@link Transaction}. Thread-safe, but a transaction needs the connection for itself, as always in Lettuce.
 */
final class GroupConnection<K, V> extends StatefulRedisConnectionImpl<K, V> {
    private final ClientState shared;
    private final ManualFlush manualFlush;
    private volatile boolean autoFlush = true;
    private volatile Transaction transaction;

    /** Replaced at each {@code SELECT}, after which an earlier command would be retried in another database. */
    private volatile Retries retries = new Retries();

    GroupConnection(
            ClientState shared,
            ClientOptions options,
            RedisChannelWriter writer,
            PushHandler pushes,
            RedisCodec<K, V> codec,
            Duration timeout) {
        super(writer, pushes, codec, timeout, options.getJsonParser());
        this.shared = shared;
        this.manualFlush =
                new ManualFlush(this::isClosed, writer::flushCommands, shared.resources.eventExecutorGroup());
        this.transaction = new Transaction(shared.unknownOutcomes::increment);
    }

    @Override
    protected <T> RedisCommand<K, V, T> preProcessCommand(RedisCommand<K, V, T> command) {
        String name = Commands.name(command).toUpperCase(Locale.ROOT);
        if (name.equals("SELECT")) {
            retries = new Retries();
        }
        Transaction current = transaction;
        boolean inMulti = isMulti();
        if (name.equals("EXEC") || name.equals("DISCARD") || (name.equals("UNWATCH") && !inMulti)) {
            transaction = new Transaction(shared.unknownOutcomes::increment);
        }
        if (inMulti || name.equals("MULTI") || name.equals("WATCH")) {
            return current.add(command, super::preProcessCommand);
        } else if (name.equals("SELECT") || name.equals("UNWATCH")) {
            // Lettuce resends these in their order, which is safe.
            return super.preProcessCommand(command);
        }
        RetryingCommand<K, V, T> retrying = new RetryingCommand<>(retries, command);
        if (!autoFlush) {
            manualFlush.onBuffered(retrying);
        }
        return super.preProcessCommand(retrying);
    }

    @Override
    public void setAutoFlushCommands(boolean autoFlush) {
        this.autoFlush = autoFlush;
        super.setAutoFlushCommands(autoFlush);
    }

    @Override
    public void flushCommands() {
        super.flushCommands();
        manualFlush.onFlushed();
    }

    private final class Retries implements Retrier<K, V> {

        @Override
        public ClientState state() {
            return shared;
        }

        @Override
        public boolean canRetry() {
            return !isClosed() && retries == this;
        }

        @Override
        public <T> void dispatchLater(RetryingCommand<K, V, T> command, long backoffMillis) {
            shared.retryLater(backoffMillis, () -> dispatchAgain(command));
        }

        /** Bypasses {@code dispatch}, which would add the command to an open transaction. */
        private <T> void dispatchAgain(RetryingCommand<K, V, T> command) {
            if (!canRetry()) {
                command.completeExceptionally(new RedisException(
                        "the command was not retried, because the connection was closed or changed its database"));
            } else if (!command.isFinished()) {
                getChannelWriter().write(command);
            }
        }
    }
}

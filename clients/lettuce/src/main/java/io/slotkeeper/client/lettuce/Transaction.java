package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisException;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * Binds the commands from {@code WATCH} or {@code MULTI} to {@code EXEC} to one channel. After a reconnect, Lettuce would
 * send the remaining commands without their {@code WATCH} or {@code MULTI}, and they would run one by one.
 *
 * <p>{@code MULTI} succeeds even if the channel is lost. Lettuce would otherwise leave the transaction, and send the
 * following commands as single ones. {@code EXEC} reports the failure. Thread-safe.
 */
final class Transaction {
    private final AtomicReference<Channel> channel = new AtomicReference<>();
    private final Queue<RedisCommand<?, ?, ?>> commands = new ConcurrentLinkedQueue<>();
    private final Runnable onUnknownOutcome;

    Transaction(Runnable onUnknownOutcome) {
        this.onUnknownOutcome = onUnknownOutcome;
    }

    /** Adds a command, and returns what Lettuce's own preparation has made of it. */
    <K, V, T> RedisCommand<K, V, T> add(RedisCommand<K, V, T> command, UnaryOperator<RedisCommand<K, V, T>> prepare) {
        RedisCommand<K, V, T> prepared = prepare.apply(new Part<>(command));
        commands.add(prepared);
        return prepared;
    }

    /** A command of the transaction. */
    final class Part<K, V, T> extends CommandWrapper<K, V, T> {
        private volatile boolean sent;

        private Part(RedisCommand<K, V, T> command) {
            super(command);
        }

        /** Returns whether the command may be sent on a channel. The first command chooses the channel. */
        boolean admit(Channel target) {
            channel.compareAndSet(null, target);
            // An application that starts again begins with WATCH, and must get as far as EXEC.
            boolean admitted = target.equals(channel.get()) || is("WATCH");
            sent |= admitted;
            return admitted;
        }

        /** Returns the failure of a command that was not admitted. */
        RedisException loss() {
            return sent
                    ? new OutcomeUnknownException("the connection broke: the transaction may or may not have run")
                    : new RedisException("the transaction has not run, because its connection broke");
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            if (isDone()) {
                return false;
            }
            Throwable reported = sent && failure instanceof IOException ? loss() : failure;
            boolean lost = reported instanceof OutcomeUnknownException;
            if ((lost || isBoundToClosedChannel()) && (is("MULTI") || is("DISCARD"))) {
                getOutput().set(StandardCharsets.US_ASCII.encode("OK"));
                complete();
                return true;
            }
            boolean completed = super.completeExceptionally(reported);
            if (is("EXEC")) {
                if (lost) {
                    onUnknownOutcome.run();
                }
                // The queued commands get their results only from the reply to EXEC.
                commands.forEach(queued -> queued.completeExceptionally(reported));
            }
            return completed;
        }

        private boolean isBoundToClosedChannel() {
            Channel bound = channel.get();
            return bound != null && !bound.isActive();
        }

        boolean is(String name) {
            return Commands.name(this).equalsIgnoreCase(name);
        }
    }

    /**
     * Keeps two kinds of commands off a channel: the rest of a {@link Transaction} that began on another channel, and a
     * retry that would fall into a transaction. Confined to the event loop.
     */
    static final class Guard extends ChannelOutboundHandlerAdapter {
        private boolean inMulti;

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
            if (message instanceof Collection<?> batch) {
                List<Object> admitted = new ArrayList<>(batch.size());
                for (Object command : batch) {
                    if (admitOrFail(ctx, command)) {
                        admitted.add(command);
                    }
                }
                super.write(ctx, admitted, promise);
            } else if (admitOrFail(ctx, message)) {
                super.write(ctx, message, promise);
            } else {
                promise.trySuccess();
            }
        }

        private boolean admitOrFail(ChannelHandlerContext ctx, Object message) {
            if (!(message instanceof RedisCommand<?, ?, ?> command)) {
                return true;
            }
            Transaction.Part<?, ?, ?> part = CommandWrapper.unwrap(command, Transaction.Part.class);
            if (part == null) {
                RetryingCommand<?, ?, ?> retry = inMulti ? CommandWrapper.unwrap(command, RetryingCommand.class) : null;
                if (retry != null) {
                    retry.completeExceptionally(
                            new RedisException("the command was not sent, because a transaction is open"));
                }
                return retry == null;
            } else if (!part.admit(ctx.channel())) {
                command.completeExceptionally(part.loss());
                return false;
            }
            inMulti = part.is("MULTI") || (inMulti && !part.is("EXEC") && !part.is("DISCARD"));
            return true;
        }
    }
}

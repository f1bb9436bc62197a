package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ArrayOutput;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.PromiseCombiner;
import io.slotkeeper.client.ConfirmingQueue;
import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.WriteConfirmer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Confirms the writes on one channel. It sits between Lettuce's endpoint and its command handler, so it sees every kind
 * of connection, and its {@code WAIT} can neither be redirected nor outlive the channel. Confined to the event loop.
 */
final class ConfirmingHandler extends ChannelOutboundHandlerAdapter {
    private final SlotMapSubscription slots;
    private final ConfirmingQueue queue;
    private final List<RedisCommand<?, ?, ?>> ownCommands = new ArrayList<>();
    private ChannelHandlerContext context;
    private Optional<String> nodeAddress = Optional.empty();

    ConfirmingHandler(WriteConfirmer confirmer, SlotMapSubscription slots) {
        this.slots = slots;
        this.queue = new ConfirmingQueue(confirmer, new ChannelLink(), Integer.MAX_VALUE);
    }

    /** Listens to the close future, which completes before Lettuce collects the unanswered commands to resend them. */
    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        ChannelFuture _ = ctx.channel().closeFuture().addListener(closed -> close("the connection broke"));
    }

    private void close(String reason) {
        queue.close(reason);
        List.copyOf(ownCommands).forEach(RedisCommand::cancel);
        var _ = context.close();
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof RedisCommand<?, ?, ?> command) {
            queue.add(new QueuedCommand(command, promise));
        } else if (message instanceof Collection<?> commands) {
            PromiseCombiner all = new PromiseCombiner(ctx.executor());
            for (Object command : commands) {
                ChannelPromise written = ctx.newPromise();
                all.add((ChannelFuture) written);
                write(ctx, command, written);
            }
            all.finish(promise);
        } else {
            super.write(ctx, message, promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        queue.flush();
    }

    private final class QueuedCommand implements ConfirmingQueue.Entry {
        private final RedisCommand<?, ?, ?> command;
        private final ChannelPromise promise;
        private final List<String> names;
        private Optional<HeldCommand<?, ?, ?>> attempt = Optional.empty();

        QueuedCommand(RedisCommand<?, ?, ?> command, ChannelPromise promise) {
            this.command = command;
            this.promise = promise;
            this.names = List.of(Commands.name(command));
        }

        @Override
        public List<String> names() {
            return names;
        }

        @Override
        public void send(boolean hold) {
            // A command without an output is one whose reply the application ignores.
            if (hold && command.getOutput() != null) {
                attempt = Optional.of(new HeldCommand<>(command, ConfirmingHandler.this::close));
            }
            var _ = context.write(attempt.isPresent() ? attempt.get() : command, promise);
        }

        @Override
        public boolean isHeld() {
            return attempt.isPresent() && attempt.get().isHeld();
        }

        @Override
        public void release() {
            attempt.ifPresent(HeldCommand::release);
        }

        @Override
        public void fail(String message) {
            if (attempt.isEmpty()) {
                command.completeExceptionally(new OutcomeUnknownException(message));
            } else if (isHeld()) {
                attempt.get().completeExceptionally(new OutcomeUnknownException(message));
            }
        }

        /** Lettuce keeps a command for the next connection if its write fails. {@link RetryingCommand} retries a refusal. */
        @Override
        public void reject(String message) {
            if (queue.isClosed()) {
                promise.tryFailure(new ClosedChannelException());
            } else {
                command.completeExceptionally(new RedisException(message));
                promise.trySuccess();
            }
        }
    }

    private final class ChannelLink implements ConfirmingQueue.Link {
        @Override
        public String address() {
            if (nodeAddress.isEmpty() && context.channel().remoteAddress() instanceof InetSocketAddress remote) {
                nodeAddress = slots.map()
                        .nodes()
                        .filter(node -> PartitionConverter.hasAddress(node, remote))
                        .map(Node::address)
                        .findFirst();
                return nodeAddress.orElse(remote.getHostString() + ":" + remote.getPort());
            }
            return nodeAddress.orElseGet(() -> String.valueOf(context.channel().remoteAddress()));
        }

        @Override
        public void send(List<List<String>> commands, Consumer<List<?>> callback) {
            List<Object> replies = new ArrayList<>();
            ownCommands.clear();
            for (List<String> words : commands) {
                CommandArgs<String, String> arguments = new CommandArgs<>(StringCodec.UTF8);
                words.stream().skip(1).forEach(arguments::add);
                CommandType type = CommandType.valueOf(words.get(0));
                CommandOutput<String, String, ?> output = switch (type) {
                    case PSETEX -> new StatusOutput<>(StringCodec.UTF8);
                    case COMMAND -> new ArrayOutput<>(StringCodec.UTF8);
                    default -> new IntegerOutput<>(StringCodec.UTF8);
                };
                AsyncCommand<String, String, ?> command = new AsyncCommand<>(new Command<>(type, output, arguments));
                ownCommands.add(command);
                CompletableFuture<?> _ = command.whenComplete((reply, failure) -> {
                    replies.add(failure == null ? reply : failure);
                    if (failure != null && !(failure instanceof RedisCommandExecutionException)) {
                        close("WAIT got no reply (" + failure.getMessage() + ")");
                    } else if (replies.size() == commands.size()) {
                        callback.accept(replies);
                        closeIfEnded();
                    }
                });
                ChannelFuture unusedWrite = context.write(command);
            }
        }

        private void closeIfEnded() {
            if (queue.isClosed()) {
                var _ = context.close();
            }
        }

        @Override
        public void flush() {
            context.flush();
        }
    }

    /** One attempt to run a write, whose reply is held until the write is confirmed. Confined to the event loop. */
    private static final class HeldCommand<K, V, T> extends CommandWrapper<K, V, T> {
        private final RecordedReply<K, V, T> reply = new RecordedReply<>();
        private final Consumer<String> onBrokenConnection;
        private boolean answered;
        private boolean held = true;

        HeldCommand(RedisCommand<K, V, T> command, Consumer<String> onBrokenConnection) {
            super(command);
            this.onBrokenConnection = onBrokenConnection;
        }

        boolean isHeld() {
            return held;
        }

        @Override
        public CommandOutput<K, V, T> getOutput() {
            return reply;
        }

        /** Called when the reply has arrived. A redirection or a refusal needs no confirmation. */
        @Override
        public void complete() {
            answered = true;
            if (ErrorReply.didNotRun(reply.getError())) {
                release();
            }
        }

        /** Lettuce reports a connection reset to the first unanswered command, before it closes the channel. */
        @Override
        public boolean completeExceptionally(Throwable failure) {
            if (held && failure instanceof IOException) {
                onBrokenConnection.accept("the connection broke (" + failure.getMessage() + ")");
                return true;
            }
            held = false;
            return command.completeExceptionally(failure);
        }

        void release() {
            if (!held) {
                return;
            }
            held = false;
            if (!answered) {
                command.completeExceptionally(new OutcomeUnknownException("no reply to " + getType() + " has arrived"));
                return;
            }
            try {
                reply.replay(command.getOutput());
                command.complete();
            } catch (RuntimeException e) {
                // The output does not support the reply. Lettuce's decoder also fails the command then.
                command.completeExceptionally(e);
            }
        }

        /**
         * Records a reply, to replay it later into the command's own output. Reactive, streaming and transaction outputs pass
         * each element to the application as soon as it is decoded, which would be before the write is confirmed.
         */
        private static final class RecordedReply<K, V, T> extends CommandOutput<K, V, T> {
            private final List<Consumer<CommandOutput<K, V, T>>> calls = new ArrayList<>(2);

            @SuppressWarnings("unchecked") // The codec is never used.
            RecordedReply() {
                super((RedisCodec<K, V>) ByteArrayCodec.INSTANCE, null);
            }

            void replay(CommandOutput<K, V, T> target) {
                calls.forEach(call -> call.accept(target));
            }

            /** Copies bytes, because Lettuce reuses its buffer. Null stands for a null reply. */
            private static ByteBuffer copy(ByteBuffer bytes) {
                return bytes == null
                        ? null
                        : ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
            }

            @Override
            public void set(ByteBuffer bytes) {
                ByteBuffer copy = copy(bytes);
                calls.add(target -> target.set(copy));
            }

            @Override
            public void set(long integer) {
                calls.add(target -> target.set(integer));
            }

            @Override
            public void set(double number) {
                calls.add(target -> target.set(number));
            }

            @Override
            public void set(boolean value) {
                calls.add(target -> target.set(value));
            }

            @Override
            public void setSingle(ByteBuffer bytes) {
                ByteBuffer copy = copy(bytes);
                calls.add(target -> target.setSingle(copy));
            }

            @Override
            public void setBigNumber(ByteBuffer bytes) {
                ByteBuffer copy = copy(bytes);
                calls.add(target -> target.setBigNumber(copy));
            }

            /** Only an error that is the whole reply becomes this output's error, not one inside an array. */
            @Override
            public void setError(ByteBuffer message) {
                ByteBuffer copy = copy(message);
                if (calls.isEmpty() && copy != null) {
                    super.setError(copy.duplicate());
                }
                calls.add(target -> target.setError(copy));
            }

            @Override
            public void complete(int depth) {
                calls.add(target -> target.complete(depth));
            }

            @Override
            public void multiArray(int count) {
                calls.add(target -> target.multiArray(count));
            }

            @Override
            public void multiPush(int count) {
                calls.add(target -> target.multiPush(count));
            }

            @Override
            public void multiMap(int count) {
                calls.add(target -> target.multiMap(count));
            }

            @Override
            public void multiSet(int count) {
                calls.add(target -> target.multiSet(count));
            }
        }
    }
}

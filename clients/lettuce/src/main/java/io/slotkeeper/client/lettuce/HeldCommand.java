package io.slotkeeper.client.lettuce;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.slotkeeper.client.ErrorReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One attempt to run a write, whose reply is held until the write is confirmed. Confined to the event loop. */
final class HeldCommand<K, V, T> extends CommandWrapper<K, V, T> {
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

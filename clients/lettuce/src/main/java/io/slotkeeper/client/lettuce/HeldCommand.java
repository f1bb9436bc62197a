package io.slotkeeper.client.lettuce;

import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.slotkeeper.client.ErrorReply;
import java.io.IOException;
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
}

package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.PartitionException;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.ValueOutput;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.RetryPolicy;
import java.io.IOException;
import java.util.concurrent.CompletionException;

/**
 * Wraps a command to retry it. The command is retried after a transient error. After a lost connection, it is retried
 * if it was not sent yet or may run twice.
 *
 * <p>Lettuce itself handles the commands that are still waiting for a connection. Only one thread at a time completes a
 * command.
 */
final class RetryingCommand<K, V, T> extends CommandWrapper<K, V, T> {
    private static final long INITIAL_BACKOFF_MILLIS = 10;
    private static final long MAX_BACKOFF_MILLIS = 100;

    /** Marks a channel whose node has announced that it closes the connection. The node runs no later command. */
    private static final AttributeKey<Boolean> CLOSING = AttributeKey.valueOf(RetryingCommand.class, "closing");

    private final Retrier<K, V> connection;

    /** The channel on which the reply is expected; null while no reply is outstanding. */
    private volatile Channel replyChannel;

    private volatile boolean outputTaken;
    /** Whether the output holds part of a reply. A retry would append the second reply to it. */
    private volatile boolean partialReply;

    private long failingSince;
    private long backoffMillis = INITIAL_BACKOFF_MILLIS;

    RetryingCommand(Retrier<K, V> connection, RedisCommand<K, V, T> command) {
        super(command);
        this.connection = connection;
    }

    /** Records that the command has been written to a channel. */
    void onSent(Channel channel) {
        replyChannel = channel;
        outputTaken = false;
        partialReply = false;
    }

    /**
     * Records the access, because Lettuce fetches the output when the reply starts to arrive. This is also the only
     * call that a command receives when Lettuce follows a redirection.
     */
    @Override
    public CommandOutput<K, V, T> getOutput() {
        outputTaken = true;
        CommandOutput<K, V, T> output = super.getOutput();
        if (output != null && output.hasError() && ErrorReply.isRedirection(output.getError())) {
            replyChannel = null;
        }
        return output;
    }

    /**
     * Records whether a partial reply has been decoded. Called after each read, for the command whose reply is next. A
     * single value does not count, because Lettuce buffers it until it is complete.
     */
    void updatePartialReply() {
        partialReply = outputTaken && !(super.getOutput() instanceof ValueOutput);
    }

    /** Returns whether the reply is expected on this channel. That is no longer so after a redirection or a retry. */
    boolean awaitsReplyOn(Channel channel) {
        return channel.equals(replyChannel);
    }

    /** Returns whether the command has been sent on a connection that is still open, and has no reply yet. */
    boolean isInFlight() {
        Channel channel = replyChannel;
        return channel != null && channel.isActive();
    }

    /** Returns whether the command has completed, timed out or been cancelled. */
    boolean isFinished() {
        return isDone() || isCancelled();
    }

    /** Handles the loss of the connection before the reply has arrived. Fails the command unless it can be retried. */
    void onConnectionLost() {
        Channel channel = replyChannel;
        boolean mayHaveRun = channel != null && !channel.hasAttr(CLOSING);
        RetryPolicy policy = connection.state().policy;
        if (mayHaveRun
                && !isDone()
                && (partialReply
                        || policy.mustConfirm(Commands.name(this))
                        || !Commands.mayRunTwice(this, policy.resend()))) {
            connection.state().unknownOutcomes.increment();
            super.completeExceptionally(new OutcomeUnknownException("the connection broke before the reply to "
                    + getType() + " arrived: the command may or may not have run"));
        }
    }

    /** Called when a reply has arrived, including an error reply. */
    @Override
    public void complete() {
        Channel channel = replyChannel;
        replyChannel = null;
        String error = getOutput() == null ? null : getOutput().getError();
        if (ErrorReply.endsConnection(error)) {
            // The command was blocked on that node until now, so earlier failures no longer count.
            failingSince = 0;
            if (channel != null) {
                channel.attr(CLOSING).set(true);
            }
        }
        if (error != null && isTransient(error) && tryRetry()) {
            return;
        }
        super.complete();
    }

    /** Called when the command has failed without a reply. */
    @Override
    public boolean completeExceptionally(Throwable failure) {
        if (failure instanceof OutcomeUnknownException) {
            if (!isDone()) {
                connection.state().unknownOutcomes.increment();
            }
            replyChannel = null;
            return super.completeExceptionally(failure);
        }
        // A connection failure arrives wrapped in a CompletionException.
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof PartitionException) {
            // A node has redirected the command to a node that Lettuce does not know yet, so the command has not run.
            replyChannel = null;
        }
        return (isConnectionFailure(cause) && handleConnectionFailure()) || super.completeExceptionally(failure);
    }

    /**
     * Distinguishes a cancellation by Lettuce from one by the application. Lettuce cancels the commands that reach a
     * node's connection while it is closing that connection. Unlike an application, it sets an error on the output
     * first.
     */
    @Override
    public void cancel() {
        boolean byLettuce = getOutput() != null && getOutput().hasError();
        if (!byLettuce || !handleConnectionFailure()) {
            super.cancel();
        }
    }

    /**
     * Handles a connection failure. Returns true if the command is retried or has been failed with an unknown outcome.
     */
    private boolean handleConnectionFailure() {
        if (isDone()) {
            return false;
        }
        onConnectionLost();
        return isDone() || tryRetry();
    }

    private static boolean isTransient(String error) {
        // A redirection gets here only if Lettuce's limit is exceeded, which means that the nodes briefly disagree.
        return ErrorReply.isTransient(error) || ErrorReply.isRedirection(error);
    }

    private static boolean isConnectionFailure(Throwable failure) {
        return failure instanceof IOException
                || (failure instanceof RedisException
                        && !(failure instanceof RedisCommandTimeoutException)
                        && !(failure instanceof RedisCommandExecutionException));
    }

    private boolean tryRetry() {
        long now = System.nanoTime();
        failingSince = failingSince == 0 ? now : failingSince;
        if (now - failingSince >= connection.state().policy.retryTimeout().toNanos() || !connection.canRetry()) {
            return false;
        }
        if (getOutput() != null) {
            getOutput().setError((String) null);
        }
        replyChannel = null;
        connection.dispatchLater(this, backoffMillis);
        backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
        return true;
    }

    /**
     * Avoids {@link #getOutput}, which the superclass would call, so that logging does not look like the start of a
     * reply.
     */
    @Override
    public String toString() {
        return command.toString();
    }

    /** What a {@link RetryingCommand} needs from its connection. */
    interface Retrier<K, V> {
        ClientState state();

        /** Returns whether a command can still be sent again. */
        boolean canRetry();

        /** Retries a command when a newer map arrives or the backoff has passed. */
        <T> void dispatchLater(RetryingCommand<K, V, T> command, long backoffMillis);
    }
}

package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.PartitionException;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.ValueOutput;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.ReadOnlyCommands;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.Channel;
import io.slotkeeper.client.ErrorReply;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletionException;

/**
 * A command that is sent again when a node refused it for now, and when it was not sent or may run twice and its connection has gone. Lettuce
 * itself takes care of those that wait for a connection. Completed by one thread at a time.
 */
final class PatientCommand<K, V, T> extends CommandWrapper<K, V, T> {
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 100;

    private final PatientConnection<K, V> connection;

    /** On which its answer is due; null while none is. */
    private volatile Channel awaited;

    private volatile boolean outputTaken;
    /** A second answer would be added to what its output holds of the first. */
    private volatile boolean halfAnswered;

    private long failingSince;
    private long pause = FIRST_PAUSE_MILLIS;

    PatientCommand(PatientConnection<K, V> connection, RedisCommand<K, V, T> command) {
        super(command);
        this.connection = connection;
    }

    /** It is on its way to a node. */
    void sent(Channel channel) {
        awaited = channel;
        outputTaken = false;
        halfAnswered = false;
    }

    /** Lettuce takes it when the answer begins. */
    @Override
    public CommandOutput<K, V, T> getOutput() {
        outputTaken = true;
        return super.getOutput();
    }

    /** All that has come so far is read, and its answer is the next to end. A single value is kept back until it is whole. */
    void noteProgress() {
        halfAnswered = outputTaken && !(super.getOutput() instanceof ValueOutput);
    }

    /** Not after it was redirected or sent again. */
    boolean awaitsAnswerOn(Channel channel) {
        return channel.equals(awaited);
    }

    /** The connection on which it was sent has gone before the answer came. */
    void connectionLost() {
        if (awaited != null && !isDone() && (halfAnswered || !mayRunTwice())) {
            super.completeExceptionally(new OutcomeUnknownException(
                    "the connection broke before " + getType() + " was answered: it may have run, or not"));
        }
    }

    /** Called with the answer, and with errors of nodes. */
    @Override
    public void complete() {
        awaited = null;
        String error = getOutput() == null ? null : getOutput().getError();
        if (ErrorReply.endsConnection(error)) {
            // It has blocked there: what failed before is over.
            failingSince = 0;
        }
        if (error != null && isPassing(error) && again()) {
            return;
        }
        super.complete();
    }

    /** Called when there is no answer. */
    @Override
    public boolean completeExceptionally(Throwable failure) {
        // That no connection can be made comes through a future.
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof PartitionException) {
            // A node has redirected it, and Lettuce does not know the other one yet: it has not run.
            awaited = null;
        }
        return (isOfTheConnection(cause) && outlivesConnection()) || super.completeExceptionally(failure);
    }

    /**
     * Lettuce cancels what comes to the connection of a node in the moment in which it closes that. Unlike an application, it notes
     * an error first.
     */
    @Override
    public void cancel() {
        boolean byLettuce = getOutput() != null && getOutput().hasError();
        if (!byLettuce || !outlivesConnection()) {
            super.cancel();
        }
    }

    /** Whether it is sent again, or has ended with an unknown outcome. */
    private boolean outlivesConnection() {
        if (isDone()) {
            return false;
        }
        connectionLost();
        return isDone() || again();
    }

    private static boolean isPassing(String error) {
        // Redirected more often than Lettuce follows: the nodes disagree for a moment.
        return ErrorReply.isPassing(error) || error.startsWith("MOVED ") || error.startsWith("ASK ");
    }

    private static boolean isOfTheConnection(Throwable failure) {
        return failure instanceof IOException
                || (failure instanceof RedisException
                        && !(failure instanceof RedisCommandTimeoutException)
                        && !(failure instanceof RedisCommandExecutionException));
    }

    private boolean again() {
        long now = System.nanoTime();
        failingSince = failingSince == 0 ? now : failingSince;
        if (now - failingSince >= connection.policy().patience().toNanos() || !connection.canSendAgain()) {
            return false;
        }
        if (getOutput() != null) {
            getOutput().setError((String) null);
        }
        awaited = null;
        connection.dispatchLater(this, pause);
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        return true;
    }

    private boolean mayRunTwice() {
        String arguments = getArgs() == null ? "" : getArgs().toCommandString();
        return connection
                .policy()
                .resend()
                .allows(getType().toString(), ReadOnlyCommands.isReadOnlyCommand(getType()), word -> Arrays.stream(
                                arguments.split(" "))
                        .anyMatch(word::equalsIgnoreCase));
    }

    /** Does not take the output, as the wrapper's own does for a line of the log. */
    @Override
    public String toString() {
        return command.toString();
    }
}

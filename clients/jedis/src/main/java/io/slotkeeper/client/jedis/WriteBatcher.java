package io.slotkeeper.client.jedis;

import io.slotkeeper.client.CommandNames;
import io.slotkeeper.client.WriteConfirmer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends the concurrent single writes for one node as a pipeline, so that they share a {@code WAIT}. The first thread
 * sends its own write. The writes that arrive meanwhile form the next batch, which the first of their threads sends.
 * Thread-safe.
 *
 * <p>Jedis borrows a connection before it passes a command to the executor, so the pool's size would limit a batch. This
 * class therefore poses as that connection. It has no socket.
 */
final class WriteBatcher extends Connection {
    private final Supplier<Connection> pool;
    private final List<Write> waiting = new ArrayList<>();
    private boolean sending;

    /** Sends commands on a connection, and returns their replies as {@link Connection#getMany} does. */
    interface Pipeline {
        List<Object> run(Connection connection, List<CommandArguments> commands);
    }

    private static final class Write {
        private final CommandArguments command;

        /** Completes with true if the write's thread must send the next batch, and with false if the reply is set. */
        private final CompletableFuture<Boolean> mustSend = new CompletableFuture<>();

        private Object reply;

        Write(CommandArguments command) {
            this.command = command;
        }
    }

    WriteBatcher(HostAndPort address, Supplier<Connection> pool) {
        super(address);
        this.pool = pool;
    }

    /** Returns whether a command is a write that cannot block the others. A module's command might. */
    static boolean accepts(CommandArguments command, WriteConfirmer confirmer) {
        String name = ReadOnlyCommands.nameOf(command);
        return CommandNames.isWrite(name) && !confirmer.mayBlock(name) && !command.isBlocking() && !name.contains(".");
    }

    @Override
    public void connect() {
        throw new IllegalStateException("Slotkeeper cannot confirm writes with this build of Jedis.");
    }

    /** Runs a write, and returns its raw reply once it is confirmed. Like socket I/O, this ignores interrupts. */
    Object run(CommandArguments command, Pipeline pipeline) {
        Write write = new Write(command);
        if (enqueue(write) || write.mustSend.join()) {
            sendBatch(pipeline);
        }
        if (write.reply instanceof PipelinedOutcomeUnknownException unknown) {
            throw new OutcomeUnknownException(
                    unknown.getMessage(), unknown.getCause().getCause());
        } else if (write.reply instanceof RuntimeException failure) {
            throw failure;
        }
        return write.reply;
    }

    /** Returns true if no other thread is sending. */
    private synchronized boolean enqueue(Write write) {
        waiting.add(write);
        boolean first = !sending;
        sending = true;
        return first;
    }

    private synchronized List<Write> takeBatch() {
        List<Write> batch = List.copyOf(waiting);
        waiting.clear();
        return batch;
    }

    private synchronized void handOver() {
        sending = !waiting.isEmpty();
        if (sending) {
            waiting.get(0).mustSend.complete(true);
        }
    }

    private void sendBatch(Pipeline pipeline) {
        List<Write> batch = takeBatch();
        try (Connection connection = borrow()) {
            List<Object> replies = pipeline.run(
                    connection, batch.stream().map(write -> write.command).toList());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).reply = replies.get(i);
            }
        } catch (RuntimeException e) {
            batch.forEach(write -> write.reply = e);
        } catch (Error e) {
            JedisException unknown =
                    new OutcomeUnknownException("the batch failed: the write may or may not have run", e);
            batch.forEach(write -> write.reply = unknown);
            throw e;
        } finally {
            handOver();
            batch.forEach(write -> write.mustSend.complete(false));
        }
    }

    private Connection borrow() {
        try {
            return pool.get();
        } catch (JedisConnectionException e) {
            throw new NotSentException("the write was not sent: " + e.getMessage(), e);
        }
    }
}

package io.slotkeeper.client.jedis;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.executors.ClusterCommandExecutor;

/**
 * Executes commands with retries. Thread-safe.
 *
 * <p>For a command with a key, the executor follows redirections, waits for the next map while the node is unavailable
 * or returns a transient error, and retries as the policy allows. A command without a key is left to Jedis, which tries
 * other nodes unless the command must not run twice.
 */
final class RetryingExecutor extends ClusterCommandExecutor {
    /** The number of attempts for a command without a key. Each attempt goes to the next node. */
    static final int ATTEMPTS = 10;

    private static final long MAX_BACKOFF_MILLIS = 50;
    /**
     * A slot migration needs fewer redirections than this. More mean that the nodes briefly disagree, so the executor
     * waits instead.
     */
    private static final int MAX_REDIRECTIONS = 3;

    private final SlotMapConnectionProvider nodes;
    private final RetryPolicy policy;
    private final InFlightCommands inFlight;

    @SuppressWarnings("deprecation") // This is the only constructor before Jedis 7.1.
    RetryingExecutor(SlotMapConnectionProvider nodes, RetryPolicy policy) {
        super(nodes, ATTEMPTS, policy.retryTimeout());
        this.nodes = nodes;
        this.policy = policy;
        this.inFlight = new InFlightCommands(nodes.slots(), MapChange::abandoned);
    }

    @Override
    public void close() {
        inFlight.close();
        super.close();
    }

    @Override
    protected void sleep(long millis) {
        super.sleep(Math.min(millis, MAX_BACKOFF_MILLIS));
    }

    @Override
    protected <T> T execute(Connection connection, CommandObject<T> command) {
        int slot = JedisInternals.slotOf(command.getArguments());
        if (slot == JedisInternals.NO_SLOT) {
            return runWithoutKey(connection, command);
        }
        SlotMap known = nodes.slots().map();
        try {
            return connection instanceof WriteBatcher batcher ? runInBatch(batcher, command) : run(connection, command);
        } catch (JedisException e) {
            if (!isFinal(e) && !(connection instanceof WriteBatcher)) {
                releaseIfPoolExhausted(connection);
            }
            return retry(slot, command, known, e);
        }
    }

    /**
     * Runs a command without a key. Jedis retries after any {@link JedisConnectionException}, so a different exception
     * is thrown if the command must not run twice.
     */
    private <T> T runWithoutKey(Connection connection, CommandObject<T> command) {
        try {
            return run(connection, command);
        } catch (JedisConnectionException e) {
            requireRepeatable(policy, command.getArguments(), e);
            throw e;
        }
    }

    private static boolean isFinal(JedisException failure) {
        return !(failure instanceof JedisConnectionException
                || failure instanceof JedisRedirectionException
                || isTransient(failure));
    }

    /**
     * Frees the command's first connection if its pool is exhausted.
     *
     * <p>Jedis holds that connection until the command completes. If all connections of a pool were held by threads
     * that need a second one, they would deadlock. The connection is destroyed instead of returned, because Jedis
     * closes it again later.
     */
    private void releaseIfPoolExhausted(Connection first) {
        if (nodes.isExhausted(JedisInternals.addressOf(first))) {
            first.setBroken();
            first.close();
        }
    }

    private <T> T run(Connection connection, CommandObject<T> command) {
        inFlight.begin(connection);
        try {
            return super.execute(connection, command);
        } catch (JedisConnectionException e) {
            nodes.dropIdle(JedisInternals.addressOf(connection));
            throw e;
        } catch (OutcomeUnknownException e) {
            if (connection.isBroken()) {
                nodes.dropIdle(JedisInternals.addressOf(connection));
            }
            throw e;
        } catch (JedisMovedDataException e) {
            nodes.renewSlotCache(connection);
            throw e;
        } catch (JedisDataException e) {
            if (ErrorReply.endsConnection(e.getMessage())) {
                connection.setBroken();
            }
            throw e;
        } finally {
            inFlight.end(connection);
        }
    }

    private <T> T runInBatch(WriteBatcher batcher, CommandObject<T> command) {
        if (JedisInternals.preparesConnection(command)) {
            try (Connection own = nodes.getConnectionFromSlot(JedisInternals.slotOf(command.getArguments()))) {
                return run(own, command);
            }
        }
        return command.getBuilder().build(batcher.run(command.getArguments(), this::runPipeline));
    }

    private List<Object> runPipeline(Connection connection, List<CommandArguments> commands) {
        inFlight.begin(connection);
        try {
            commands.forEach(connection::sendCommand);
            return connection.getMany(commands.size());
        } finally {
            inFlight.end(connection);
            if (connection.isBroken()) {
                nodes.dropIdle(JedisInternals.addressOf(connection));
            }
        }
    }

    private <T> T retry(int slot, CommandObject<T> command, SlotMap failedMap, JedisException first) {
        RetryWait retryWait = nodes.retryWait();
        JedisException failure = first;
        SlotMap known = failedMap;
        for (int redirections = 0; ; ) {
            if (ErrorReply.endsConnection(failure.getMessage())) {
                // The command was blocked on that node until now, so earlier failures no longer count.
                retryWait = nodes.retryWait();
                redirections = 0;
            }
            JedisRedirectionException redirection = null;
            if (failure instanceof JedisRedirectionException elsewhere && ++redirections <= MAX_REDIRECTIONS) {
                redirection = elsewhere;
            } else {
                awaitRetry(policy, command, known, failure, retryWait);
            }
            known = nodes.slots().map();
            try (Connection next = connect(slot, redirection, retryWait)) {
                return run(next, command);
            } catch (JedisException e) {
                failure = e;
            }
        }
    }

    /** Waits until the command may be retried, or throws the exception that the application must see. */
    static void awaitRetry(
            RetryPolicy policy, CommandObject<?> command, SlotMap known, JedisException failure, RetryWait retryWait) {
        if (isFinal(failure)) {
            throw failure;
        } else if (failure instanceof JedisConnectionException) {
            requireRepeatable(policy, command.getArguments(), failure);
            retryWait.throwIfExpired("the connections keep breaking", failure);
        } else {
            retryWait.awaitNextMap(known, "the nodes reject the command (" + failure.getMessage() + ")", failure);
        }
    }

    private static boolean isTransient(JedisException failure) {
        return failure instanceof NotSentException
                || (failure instanceof JedisDataException && ErrorReply.isTransient(failure.getMessage()));
    }

    private static void requireRepeatable(RetryPolicy policy, CommandArguments arguments, JedisException broken) {
        String name = ReadOnlyCommands.nameOf(arguments);
        Stream<byte[]> raw =
                StreamSupport.stream(arguments.spliterator(), false).map(Rawable::getRaw);
        if (policy.mustConfirm(name) || !policy.resend().allows(name, ReadOnlyCommands.contains(arguments), raw)) {
            throw new OutcomeUnknownException(
                    "the connection broke before the reply to " + arguments.getCommand()
                            + " arrived: the command may or may not have run",
                    broken);
        }
    }

    private Connection connect(int slot, JedisRedirectionException redirection, RetryWait retryWait) {
        if (redirection == null) {
            return nodes.connect(slot, retryWait);
        }
        HostAndPort target = HostAndPort.from(
                nodes.slots().map().targetOf(redirection.getTargetNode().toString()));
        try {
            Connection connection = nodes.getConnection(target);
            return redirection instanceof JedisAskDataException ? asking(connection) : connection;
        } catch (JedisConnectionException e) {
            // The redirecting node does not know yet that the target is down.
            return nodes.connect(slot, retryWait);
        }
    }

    private static Connection asking(Connection connection) {
        try {
            connection.executeCommand(Protocol.Command.ASKING);
            return connection;
        } catch (JedisException e) {
            connection.close();
            throw e;
        }
    }
}

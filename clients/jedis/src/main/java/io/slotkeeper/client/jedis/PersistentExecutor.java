package io.slotkeeper.client.jedis;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandFlagsRegistry.CommandFlag;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.StaticCommandFlagsRegistry;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.executors.ClusterCommandExecutor;

/**
 * Runs a command with a key until it has an answer: follows redirections, waits for the next map when its node is away or refuses, and
 * sends again what may be sent again. Commands without a key are left to Jedis, which tries other nodes, unless they
 * must not run twice. Thread-safe.
 */
final class PersistentExecutor extends ClusterCommandExecutor {
    /** For commands without a key: each attempt goes to the next node. */
    private static final int ATTEMPTS = 10;

    private static final long LONGEST_PAUSE_MILLIS = 50;
    /** More redirections than a move needs: nodes disagree for a moment. */
    private static final int MANY_REDIRECTIONS = 3;

    /** They change nothing, but Redis calls read-only just what reads data. */
    private static final Set<String> QUESTIONS = Set.of("PING", "ECHO", "INFO", "TIME");

    private final FollowingProvider nodes;
    private final Resend resend;
    private final CommandsUnderWay underWay;

    PersistentExecutor(FollowingProvider nodes, RetryPolicy policy) {
        super(nodes, ATTEMPTS, policy.patience(), StaticCommandFlagsRegistry.registry());
        this.nodes = nodes;
        this.resend = policy.resend();
        this.underWay = new CommandsUnderWay(nodes.slots());
    }

    @Override
    public void close() {
        underWay.close();
        super.close();
    }

    @Override
    protected void sleep(long millis) {
        super.sleep(Math.min(millis, LONGEST_PAUSE_MILLIS));
    }

    @Override
    protected <T> T execute(Connection connection, CommandObject<T> command) {
        Set<Integer> hashSlots = command.getArguments().getKeyHashSlots();
        if (hashSlots.size() != 1) {
            return runWithoutKey(connection, command);
        }
        SlotMap known = nodes.slots().map();
        try {
            return run(connection, command);
        } catch (JedisException e) {
            if (!isFinal(e)) {
                makeRoom(connection);
            }
            return repeat(hashSlots.iterator().next(), command, known, e);
        }
    }

    /** Jedis sends it again after any {@link JedisConnectionException}. */
    private <T> T runWithoutKey(Connection connection, CommandObject<T> command) {
        try {
            return run(connection, command);
        } catch (JedisConnectionException e) {
            requireRepeatable(command.getArguments(), e);
            throw e;
        }
    }

    private static boolean isFinal(JedisException failure) {
        return !(failure instanceof JedisConnectionException
                || failure instanceof JedisRedirectionException
                || isPassing(failure));
    }

    /**
     * Jedis keeps a command's first connection until the command ends. Were all of a pool kept by threads that need a second one, none would
     * ever go on. It is destroyed and not returned, since Jedis closes it once more.
     */
    private void makeRoom(Connection first) {
        if (nodes.isExhausted(first.getHostAndPort())) {
            first.setBroken();
            first.close();
        }
    }

    private <T> T run(Connection connection, CommandObject<T> command) {
        underWay.begin(connection);
        try {
            return super.execute(connection, command);
        } catch (JedisConnectionException e) {
            nodes.dropIdle(connection.getHostAndPort());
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
            underWay.end(connection);
        }
    }

    private <T> T repeat(int slot, CommandObject<T> command, SlotMap failedBy, JedisException first) {
        Waiting waiting = nodes.waiting();
        JedisException failure = first;
        SlotMap known = failedBy;
        for (int redirections = 0; ; ) {
            if (ErrorReply.endsConnection(failure.getMessage())) {
                // It has blocked there: what failed before is over.
                waiting = nodes.waiting();
                redirections = 0;
            }
            JedisRedirectionException redirection = null;
            if (failure instanceof JedisRedirectionException elsewhere && ++redirections <= MANY_REDIRECTIONS) {
                redirection = elsewhere;
            } else {
                prepare(command, known, failure, waiting);
            }
            known = nodes.slots().map();
            try (Connection next = connect(slot, redirection, waiting)) {
                return run(next, command);
            } catch (JedisException e) {
                failure = e;
            }
        }
    }

    /** Returns when the command may be sent again; else throws what the application is to know. */
    private void prepare(CommandObject<?> command, SlotMap known, JedisException failure, Waiting waiting) {
        if (isFinal(failure)) {
            throw failure;
        } else if (failure instanceof JedisConnectionException) {
            requireRepeatable(command.getArguments(), failure);
            waiting.check("connections break again and again", failure);
        } else {
            waiting.forNext(known, "the nodes refuse (" + failure.getMessage() + ")", failure);
        }
    }

    private static boolean isPassing(JedisException failure) {
        return failure instanceof JedisDataException && ErrorReply.isPassing(failure.getMessage());
    }

    private void requireRepeatable(CommandArguments arguments, JedisException broken) {
        if (!mayRunTwice(arguments)) {
            throw new OutcomeUnknownException(
                    "the connection broke before " + arguments.getCommand() + " was answered: it may have run, or not",
                    broken);
        }
    }

    private boolean mayRunTwice(CommandArguments arguments) {
        String name = new String(arguments.getCommand().getRaw(), StandardCharsets.UTF_8);
        boolean readOnly = flags.getFlags(arguments).contains(CommandFlag.READONLY) || QUESTIONS.contains(name);
        return resend.allows(name, readOnly, word -> has(arguments, word));
    }

    private static boolean has(CommandArguments arguments, String word) {
        for (var argument : arguments) {
            byte[] raw = argument.getRaw();
            if (raw.length == word.length()
                    && new String(raw, StandardCharsets.ISO_8859_1)
                            .toUpperCase(Locale.ROOT)
                            .equals(word)) {
                return true;
            }
        }
        return false;
    }

    private Connection connect(int slot, JedisRedirectionException redirection, Waiting waiting) {
        if (redirection == null) {
            return nodes.connect(slot, waiting);
        }
        HostAndPort target = HostAndPort.from(
                nodes.slots().map().targetOf(redirection.getTargetNode().toString()));
        try {
            Connection connection = nodes.getConnection(target);
            return redirection instanceof JedisAskDataException ? asking(connection) : connection;
        } catch (JedisConnectionException e) {
            // The node that redirected has not heard yet that its target is gone.
            return nodes.connect(slot, waiting);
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

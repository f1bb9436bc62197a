package io.slotkeeper.client.jedis;

import io.slotkeeper.client.Confirmation;
import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.TransactionState;
import io.slotkeeper.client.WriteConfirmer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * A connection that confirms its writes. Single commands, pipelines and transactions all send their commands, flush, and
 * then read. This class appends {@code WAIT} at the flush, and collects all replies at the first read.
 */
final class ConfirmingConnection extends Connection {
    /** Added to the socket timeout while {@code WAIT} is repeated, because each one may take half of this time. */
    private static final int WAIT_ALLOWANCE_MILLIS = 1000;

    /** Null during the handshake, which the constructor of the superclass runs. */
    private final Settings settings;

    private final String address;

    /** For each unread reply, whether it belongs to a write. Pub/Sub sends commands from other threads. */
    private final Queue<Boolean> unread = new ConcurrentLinkedQueue<>();

    private final Queue<Reply> collected = new ArrayDeque<>();
    private TransactionState transaction = TransactionState.NONE;
    private Optional<Confirmation> confirmation = Optional.empty();

    /** The number of unread replies to the confirmation's own commands. */
    private int ownReplies;

    /** What the connections of one client share. */
    record Settings(WriteConfirmer confirmer, SlotMapSubscription slots, Duration retryTimeout) {
        /** Returns empty if the policy does not confirm writes. */
        static Optional<Settings> of(SlotMapSubscription slots, RetryPolicy policy) {
            return WriteConfirmer.of(slots, policy)
                    .map(confirmer -> new Settings(confirmer, slots, policy.retryTimeout()));
        }

        Connection connect(HostAndPort address, JedisClientConfig config) {
            Connection connection = new ConfirmingConnection(address, config, this);
            if (JedisVersion.HAS_TOKEN_AUTHENTICATION) {
                JedisInternals.renewToken(connection, config);
            }
            return connection;
        }
    }

    /** A reply, which may be null, or the exception that takes its place. */
    private record Reply(Object value, boolean mayHaveWritten) {}

    private ConfirmingConnection(HostAndPort address, JedisClientConfig config, Settings settings) {
        super(new KeepAliveSockets(address, config), config);
        this.address = address.toString();
        this.settings = settings;
    }

    /** Never reconnects. Jedis does so silently, and {@code WAIT} would then cover no write. */
    @Override
    public void connect() {
        if (settings != null && !isConnected()) {
            setBroken();
            throw new JedisConnectionException("the connection to " + address + " is closed");
        }
        super.connect();
    }

    @Override
    public void sendCommand(CommandArguments arguments) {
        if (settings != null) {
            if (ownReplies > 0) {
                collectReplies();
            }
            String name = ReadOnlyCommands.nameOf(arguments);
            boolean writes = transaction.writes(name);
            if (writes) {
                confirmation = confirmation.or(() -> Optional.of(begin()));
                confirmation.get().add(name);
            }
            transaction = transaction.after(name);
            unread.add(writes);
        }
        try {
            super.sendCommand(arguments);
        } catch (JedisConnectionException e) {
            if (settings != null) {
                confirmation.ifPresent(open -> open.abandon(brokeBecause(e)));
            }
            throw e;
        }
    }

    /** Waits for a map with which a write can be confirmed. {@code EXEC} is always sent, to end the transaction. */
    private Confirmation begin() {
        RetryWait retryWait = new RetryWait(settings.slots(), settings.retryTimeout());
        while (true) {
            SlotMap known = settings.slots().map();
            Confirmation next = settings.confirmer().begin(address);
            Optional<String> refusal = next.refusal();
            if (refusal.isEmpty() || transaction != TransactionState.NONE) {
                return next;
            } else if (next.isMisdirected()) {
                throw new NotSentException(refusal.get(), null);
            }
            retryWait.awaitNextMap(known, refusal.get(), null);
        }
    }

    @Override
    protected void flush() {
        if (settings == null || confirmation.isEmpty()) {
            // Replies that were collected stay readable after the connection has broken.
            if (settings == null || collected.isEmpty() || !isBroken()) {
                super.flush();
            }
        } else if (ownReplies == 0 && confirmation.get().isPending()) {
            try {
                sendWait(confirmation.get());
            } catch (JedisConnectionException e) {
                confirmation.get().abandon(brokeBecause(e));
            }
        }
    }

    private void sendWait(Confirmation open) {
        if (transaction != TransactionState.NONE) {
            open.abandon("a transaction began before WAIT could be sent");
        } else {
            for (List<String> command : open.nextCommands()) {
                CommandArguments arguments = new CommandArguments(() -> SafeEncoder.encode(command.get(0)));
                command.stream().skip(1).forEach(arguments::add);
                super.sendCommand(arguments);
                ownReplies++;
            }
        }
        super.flush();
    }

    @Override
    protected Object readProtocolWithCheckingBroken() {
        if (settings == null) {
            return super.readProtocolWithCheckingBroken();
        }
        if (collected.isEmpty() && confirmation.isPresent()) {
            flush();
            collectReplies();
        }
        if (collected.isEmpty()) {
            try {
                return super.readProtocolWithCheckingBroken();
            } finally {
                unread.poll();
            }
        }
        Object reply = collected.remove().value();
        if (reply instanceof RuntimeException failure) {
            throw failure;
        }
        return reply;
    }

    @Override
    public List<Object> getMany(int count) {
        flush();
        List<Object> replies = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            try {
                replies.add(readProtocolWithCheckingBroken());
            } catch (JedisDataException e) {
                replies.add(e);
            } catch (OutcomeUnknownException e) {
                replies.add(new PipelinedOutcomeUnknownException(e));
            }
        }
        return replies;
    }

    /** Reads all outstanding replies, and replaces those of the writes unless they are confirmed. */
    private void collectReplies() {
        Confirmation open = confirmation.orElseThrow();
        List<Reply> replies = new ArrayList<>();
        JedisConnectionException broken = null;
        try {
            for (Boolean write = unread.peek(); write != null; write = unread.peek()) {
                Object value = readReply();
                boolean refused = value instanceof JedisDataException error && ErrorReply.didNotRun(error.getMessage());
                replies.add(new Reply(value, write && !refused));
                unread.remove();
            }
            List<Object> own = readOwnReplies();
            if (open.isPending() && replies.stream().anyMatch(Reply::mayHaveWritten)) {
                confirm(open, own);
            }
        } catch (JedisConnectionException e) {
            broken = e;
            open.abandon(brokeBecause(e));
            unread.forEach(write -> replies.add(new Reply(null, true)));
        } finally {
            unread.clear();
            ownReplies = 0;
            confirmation = Optional.empty();
        }
        OutcomeUnknownException unknown = open.failure().isEmpty()
                ? null
                : new OutcomeUnknownException(open.failure().get(), broken);
        replies.forEach(
                reply -> collected.add(unknown != null && reply.mayHaveWritten() ? new Reply(unknown, true) : reply));
    }

    private void confirm(Confirmation open, List<Object> firstReplies) {
        open.onReplies(firstReplies);
        if (!open.isPending()) {
            return;
        }
        int socketTimeout = getSoTimeout();
        setSoTimeout(
                socketTimeout == 0
                        ? 0
                        : (int) Math.min(Integer.MAX_VALUE, (long) socketTimeout + WAIT_ALLOWANCE_MILLIS));
        while (open.isPending()) {
            sendWait(open);
            open.onReplies(readOwnReplies());
        }
        setSoTimeout(socketTimeout);
    }

    private List<Object> readOwnReplies() {
        List<Object> replies = new ArrayList<>(ownReplies);
        for (; ownReplies > 0; ownReplies--) {
            replies.add(readReply());
        }
        return replies;
    }

    private Object readReply() {
        try {
            return super.readProtocolWithCheckingBroken();
        } catch (JedisDataException e) {
            if (ErrorReply.endsConnection(e.getMessage())) {
                setBroken();
            }
            return e;
        }
    }

    private String brokeBecause(JedisConnectionException failure) {
        return "the connection to " + address + " broke (" + failure.getMessage() + ")";
    }
}

package io.slotkeeper.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Confirms the writes on a connection that many callers share, with one {@code WAIT} for each batch. For asynchronous
 * adapters, which must call it from one thread.
 *
 * <p>A flush sends all queued commands, followed by {@code WAIT} if one of them writes. {@code WAIT} blocks the
 * connection, so later commands stay in the queue until the batch is decided, and then form the next batch.
 */
public final class ConfirmingQueue {
    private final WriteConfirmer confirmer;
    private final Link link;
    private final int maxBatchSize;
    private final Deque<Entry> queued = new ArrayDeque<>();
    private final List<Entry> batch = new ArrayList<>();

    /** The commands since {@code MULTI}. They share the outcome of {@code EXEC}. */
    private final List<Entry> transaction = new ArrayList<>();

    private TransactionState state = TransactionState.NONE;
    private Optional<Confirmation> confirmation = Optional.empty();

    /** True from the start of a flush until its batch is decided. Callbacks may add commands in between. */
    private boolean busy;

    private boolean closed;
    private Optional<Runnable> onIdle = Optional.empty();

    /** The connection. */
    public interface Link {
        /** Returns the {@code host:port} to which the connection goes. */
        String address();

        /** Sends commands, and passes their replies to the callback as {@link Confirmation#onReplies} expects them. */
        void send(List<List<String>> commands, Consumer<List<?>> replies);

        /** Writes everything that was sent to the socket. */
        void flush();
    }

    /** A command of the application, or several that must be sent together. */
    public interface Entry {
        /** Returns the names of the commands. */
        List<String> names();

        /**
         * Sends the commands.
         *
         * @param hold whether to keep the reply from the application until {@link #release}. A reply that proves that
         *     nothing was written may be delivered at once
         */
        void send(boolean hold);

        /** Returns whether the entry was sent with {@code hold}, and has not been delivered. */
        boolean isHeld();

        /** Delivers the reply if it is held. */
        void release();

        /** Reports an unknown outcome, unless the application already has the result. */
        void fail(String message);

        /** Reports that the commands were not sent. */
        void reject(String message);
    }

    /** Creates a queue that sends at most the given number of entries before each {@code WAIT}. */
    public ConfirmingQueue(WriteConfirmer confirmer, Link link, int maxBatchSize) {
        this.confirmer = confirmer;
        this.link = link;
        this.maxBatchSize = maxBatchSize;
    }

    /** Queues an entry for the next flush. */
    public void add(Entry entry) {
        if (closed) {
            entry.reject("the command was not sent, because the connection is closed");
        } else {
            queued.add(entry);
        }
    }

    /** Returns the number of entries that have not been sent. */
    public int size() {
        return queued.size();
    }

    /** Returns whether the connection has ended, or is about to. */
    public boolean isClosed() {
        return closed;
    }

    /** Runs an action once, as soon as no batch is waiting for its confirmation. */
    public void whenIdle(Runnable action) {
        if (busy) {
            onIdle = Optional.of(action);
        } else {
            action.run();
        }
    }

    /** Sends the queued entries, now or as soon as the current batch is decided. */
    public void flush() {
        if (busy) {
            return;
        }
        busy = true;
        while (!queued.isEmpty() && (batch.isEmpty() || fitsIntoBatch(queued.peek()))) {
            send(queued.remove());
        }
        if (confirmation.isEmpty()) {
            busy = false;
            link.flush();
        } else if (state == TransactionState.NONE) {
            sendWait(confirmation.get());
        } else {
            confirmation.get().abandon("a transaction began before WAIT could be sent");
            finishBatch();
        }
    }

    /**
     * A blocking command would delay the other replies. {@code WAIT} must neither fall into a transaction, nor separate
     * {@code ASKING} from its command.
     */
    private boolean fitsIntoBatch(Entry next) {
        return batch.size() < maxBatchSize
                && batch.get(batch.size() - 1).names().stream().noneMatch(confirmer::mayBlock)
                && next.names().stream()
                        .noneMatch(name -> confirmer.mayBlock(name)
                                || name.equalsIgnoreCase("MULTI")
                                || name.equalsIgnoreCase("ASKING"));
    }

    private void send(Entry entry) {
        List<String> writes = new ArrayList<>(1);
        TransactionState next = state;
        for (String name : entry.names()) {
            if (next.writes(name)) {
                writes.add(name);
            }
            next = next.after(name);
        }
        if (!writes.isEmpty()) {
            Confirmation open = confirmation.orElseGet(() -> confirmer.begin(link.address()));
            // EXEC is always sent, because the connection would otherwise stay in its transaction.
            if (confirmation.isEmpty() && state == TransactionState.NONE && isRefused(entry, open)) {
                return;
            }
            writes.forEach(open::add);
            confirmation = Optional.of(open);
            batch.addAll(transaction);
            batch.add(entry);
        }
        state = next;
        if (state == TransactionState.NONE) {
            transaction.clear();
        } else {
            transaction.add(entry);
        }
        entry.send(!writes.isEmpty());
    }

    private static boolean isRefused(Entry entry, Confirmation open) {
        Optional<String> refusal = open.refusal();
        refusal.ifPresent(entry::reject);
        return refusal.isPresent();
    }

    private void sendWait(Confirmation open) {
        link.send(open.nextCommands(), replies -> onReplies(open, replies));
        link.flush();
    }

    private void onReplies(Confirmation open, List<?> replies) {
        if (closed) {
            return;
        }
        if (replies.get(replies.size() - 1) instanceof Throwable error
                && ErrorReply.endsConnection(error.getMessage())) {
            close("the node is no longer a primary");
            return;
        }
        if (batch.stream().anyMatch(Entry::isHeld)) {
            open.onReplies(replies);
            if (open.isPending()) {
                sendWait(open);
                return;
            }
        }
        finishBatch();
    }

    private void finishBatch() {
        Optional<String> failure = confirmation.flatMap(Confirmation::failure);
        List<Entry> decided = List.copyOf(batch);
        batch.clear();
        confirmation = Optional.empty();
        decided.forEach(entry -> failure.ifPresentOrElse(entry::fail, entry::release));
        busy = false;
        if (!closed) {
            flush();
        }
        Optional<Runnable> action = onIdle;
        onIdle = Optional.empty();
        action.ifPresent(this::whenIdle);
    }

    /**
     * Ends the queue together with its connection. The outcome of the writes that were sent is unknown.
     *
     * @param reason a clause such as {@code the connection broke}
     */
    public void close(String reason) {
        if (closed) {
            return;
        }
        closed = true;
        confirmation.ifPresent(open -> open.abandon(reason));
        finishBatch();
        // A client that reconnects would otherwise send the rest of the transaction without its MULTI.
        List.copyOf(transaction).forEach(entry -> entry.fail("the transaction has ended, because " + reason));
        transaction.clear();
        while (!queued.isEmpty()) {
            add(queued.remove());
        }
    }
}

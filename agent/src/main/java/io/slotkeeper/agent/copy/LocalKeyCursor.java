package io.slotkeeper.agent.copy;

import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Iterates in batches over the key names that the agent's node holds in a slot, however many there are (see
 * {@link KeyNameStream}). Uses a dedicated connection and runs on the agent's event loop.
 */
public final class LocalKeyCursor {
    private static final int BATCH_KEYS = 100;
    private NetSocket socket;
    private KeyNameStream names;
    private Promise<List<Buffer>> pendingBatch = Promise.promise();
    private Optional<String> failure = Optional.empty();

    /** Connects and logs in. */
    public Future<Void> open(MigrationSockets sockets, String connectionName) {
        return sockets.toSource(connectionName)
                .onSuccess(opened -> socket = opened.takeSocket())
                .mapEmpty();
    }

    /**
     * Starts listing a slot and returns its first batch, which is empty if the slot has no keys. Call it only while
     * {@link #hasMore} is false.
     */
    public Future<List<Buffer>> first(int slot) {
        names = new KeyNameStream(socket, SlotSet.of(SlotRange.of(slot)), this::completeBatch, this::fail);
        return next();
    }

    /** Returns whether the current slot has more names. */
    public boolean hasMore() {
        return names != null && !names.isExhausted();
    }

    /** Returns the next batch of the current slot. Fails if the connection is lost. */
    public Future<List<Buffer>> next() {
        Promise<List<Buffer>> batch = Promise.promise();
        pendingBatch = batch;
        failure.ifPresentOrElse(batch::fail, names::refill);
        completeBatch();
        return batch.future();
    }

    private void completeBatch() {
        if (pendingBatch.future().isComplete() || (names.isEmpty() && hasMore())) {
            return;
        }
        List<Buffer> batch = new ArrayList<>();
        while (batch.size() < BATCH_KEYS && !names.isEmpty()) {
            batch.add(Buffer.buffer(names.next()));
        }
        pendingBatch.complete(batch);
    }

    private void fail(String reason) {
        failure = Optional.of(reason);
        pendingBatch.tryFail(reason);
    }

    /** Fails the pending batch and all later ones. The caller closes the connection. */
    public void close() {
        fail("the key listing was closed");
    }
}

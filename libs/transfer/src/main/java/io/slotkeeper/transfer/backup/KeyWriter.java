package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Writes keys to the primaries that own their slots. If a node rejects a key because the slot has moved or the shard
 * has a new primary, the key is sent again to the new owner. Used by one thread.
 */
final class KeyWriter implements RestoreInput.Sink, KeyedPipeline.Listener<KeyWriter.PendingKey> {
    private static final byte[] RESTORE = RespWriter.bytes("RESTORE");
    private static final byte[] ABSTTL = RespWriter.bytes("ABSTTL");
    private static final byte[] REPLACE = RespWriter.bytes("REPLACE");
    private static final long RETRY_DELAY_MILLIS = 100;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final RestoreTarget target;
    private final SlotSet replaceSlots;
    private final Count count;
    private final KeyedPipeline<PendingKey> pipeline;
    private List<PendingKey> retries = new ArrayList<>();
    private String lastError = "";

    /**
     * A key in flight.
     *
     * @param maybeWritten whether an earlier attempt may have succeeded, because its reply was lost
     */
    record PendingKey(RdbKey key, boolean maybeWritten) {}

    /** Counts the outcomes of the keys that were sent. Thread-safe. */
    static final class Count {
        final LongAdder restored = new LongAdder();
        /** Keys that already existed and stay unchanged. */
        final LongAdder present = new LongAdder();
        /** Keys whose TTL had passed. */
        final LongAdder expired = new LongAdder();
        /** Keys whose values the server rejected. */
        final KeySample unreadable = new KeySample();
    }

    /**
     * @param replaceSlots the slots in which existing keys are overwritten; existing keys in other slots stay unchanged
     */
    KeyWriter(RestoreTarget target, SlotSet replaceSlots, Count count) {
        this.target = target;
        this.replaceSlots = replaceSlots;
        this.count = count;
        this.pipeline = new KeyedPipeline<>(target, this);
    }

    /** Sends a key, and waits for earlier ones when many are in flight. */
    @Override
    public void write(RdbKey key) throws IOException, InterruptedException {
        if (key.isExpiredAt(target.nowMillis())) {
            // With REPLACE, the server would delete a live key of this name.
            count.expired.increment();
            return;
        }
        send(new PendingKey(key, false));
        retryFailed();
    }

    /** Waits until every key is stored. */
    @Override
    public void finish() throws IOException, InterruptedException {
        pipeline.drain();
        retryFailed();
    }

    private void send(PendingKey next) throws IOException {
        RdbKey key = next.key();
        byte[] payload = target.dialect().adapt(key.payload());
        target.requireWithinBulkLimit(key.name(), payload.length);
        byte[] expires = RespWriter.bytes(Long.toString(key.expiresAtMillis()));
        long size = (long) key.name().length + payload.length;
        if (replaceSlots.contains(key.slot())) {
            pipeline.send(
                    key.database(), key.slot(), next, size, RESTORE, key.name(), expires, payload, ABSTTL, REPLACE);
        } else {
            pipeline.send(key.database(), key.slot(), next, size, RESTORE, key.name(), expires, payload, ABSTTL);
        }
    }

    @Override
    public void onReply(ShardNode node, PendingKey done, ServerReply reply) throws RestoreFailure {
        if (!reply.isError()) {
            count.restored.increment();
        } else if (reply.errorCode().equals("BUSYKEY")) {
            if (done.maybeWritten()) {
                count.restored.increment();
            } else {
                count.present.increment();
            }
        } else if (RestoreFailure.isUnreadable(reply)) {
            count.unreadable.add(done.key().name());
        } else if (RestoreFailure.isPermanent(reply)) {
            throw target.refusal(node, reply);
        } else {
            lastError = node + ": " + reply.text();
            retries.add(done);
        }
    }

    @Override
    public void onLost(PendingKey pending, boolean sent, IOException cause) {
        lastError = cause.getMessage();
        retries.add(new PendingKey(pending.key(), pending.maybeWritten() || sent));
    }

    private void retryFailed() throws IOException, InterruptedException {
        long progressNanos = System.nanoTime();
        while (!retries.isEmpty()) {
            if (System.nanoTime() - progressNanos > RETRY_TIMEOUT_NANOS) {
                throw new RestoreFailure(
                        target.data() + " has refused keys for a minute; the last error was: " + lastError);
            }
            // Wait for a transient cause, such as a failover, to pass.
            TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
            target.refresh();
            List<PendingKey> batch = retries;
            retries = new ArrayList<>();
            for (PendingKey sent : batch) {
                send(sent);
            }
            pipeline.drain();
            if (retries.size() < batch.size()) {
                progressNanos = System.nanoTime();
            }
        }
    }

    @Override
    public void close() {
        pipeline.close();
    }
}

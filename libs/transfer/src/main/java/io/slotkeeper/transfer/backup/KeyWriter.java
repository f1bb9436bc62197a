package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.rdb.DumpedKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes keys to the primaries that own their slots. If a node rejects a key because the slot has moved or the shard
 * has a new primary, the key is sent again to the new owner. Used by one thread.
 */
final class KeyWriter implements RestoreInput.Sink, KeyedPipeline.Outcome<KeyWriter.Sent> {
    private static final byte[] RESTORE = "RESTORE".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ABSOLUTE = "ABSTTL".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REPLACE = "REPLACE".getBytes(StandardCharsets.US_ASCII);
    private static final long PAUSE_MILLIS = 100;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final RestoreTarget target;
    private final SlotSet replaced;
    private final RestoreCount count;
    private final KeyedPipeline<Sent> pipeline;
    private List<Sent> again = new ArrayList<>();
    private String trouble = "";

    /**
     * A key in flight.
     *
     * @param unsure whether an earlier attempt may have succeeded, because its reply was lost
     */
    record Sent(DumpedKey key, boolean unsure) {}

    /**
     * @param replaced the slots in which existing keys are overwritten; existing keys in other slots stay unchanged
     */
    KeyWriter(RestoreTarget target, SlotSet replaced, RestoreCount count) {
        this.target = target;
        this.replaced = replaced;
        this.count = count;
        this.pipeline = new KeyedPipeline<>(target, this);
    }

    /** Sends a key, and waits for earlier ones when many are in flight. */
    @Override
    public void write(DumpedKey key) throws IOException, InterruptedException {
        if (key.isExpiredAt(target.nowMillis())) {
            // With REPLACE, the server would delete a live key of this name.
            count.expired.increment();
            return;
        }
        send(new Sent(key, false));
        repeat();
    }

    /** Waits until every key is stored. */
    @Override
    public void finish() throws IOException, InterruptedException {
        pipeline.settle();
        repeat();
    }

    private void send(Sent next) throws IOException {
        DumpedKey key = next.key();
        byte[] payload = target.dialect().adapt(key.payload());
        target.requireTakes(key.name(), payload.length);
        byte[] expires = Long.toString(key.expiresAtMillis()).getBytes(StandardCharsets.US_ASCII);
        long size = (long) key.name().length + payload.length;
        if (replaced.contains(key.slot())) {
            pipeline.send(key.slot(), next, size, RESTORE, key.name(), expires, payload, ABSOLUTE, REPLACE);
        } else {
            pipeline.send(key.slot(), next, size, RESTORE, key.name(), expires, payload, ABSOLUTE);
        }
    }

    @Override
    public void answered(ShardNode node, Sent done, Answer answer) throws RestoreFailure {
        if (!answer.isError()) {
            count.restored.increment();
        } else if (answer.code().equals("BUSYKEY")) {
            if (done.unsure()) {
                count.restored.increment();
            } else {
                count.present.increment();
            }
        } else if (RestoreFailure.isUnreadable(answer)) {
            count.unreadable.add(done.key().name());
        } else if (RestoreFailure.isFinal(answer)) {
            throw new RestoreFailure(node, answer);
        } else {
            trouble = node + ": " + answer.text();
            again.add(done);
        }
    }

    @Override
    public void lost(Sent about, boolean sent, IOException why) {
        trouble = why.getMessage();
        again.add(new Sent(about.key(), about.unsure() || sent));
    }

    private void repeat() throws IOException, InterruptedException {
        long progressNanos = System.nanoTime();
        while (!again.isEmpty()) {
            if (System.nanoTime() - progressNanos > PATIENCE_NANOS) {
                throw new RestoreFailure("the cluster has refused keys for a minute; the last error was: " + trouble);
            }
            // Wait for a transient cause, such as a failover, to pass.
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            target.refresh();
            List<Sent> now = again;
            again = new ArrayList<>();
            for (Sent sent : now) {
                send(sent);
            }
            pipeline.settle();
            if (again.size() < now.size()) {
                progressNanos = System.nanoTime();
            }
        }
    }

    @Override
    public void close() {
        pipeline.close();
    }
}

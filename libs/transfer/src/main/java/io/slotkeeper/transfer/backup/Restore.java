package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreOptions.Flag;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Restores a backup into a cluster, each key to the shard that owns its slot now, or into a group, each key to its
 * database. An instance runs once.
 *
 * <pre>
 * plan      parse the whole backup and check it against the cluster; a dry run ends here
 * mark      record in the cluster which backup is being restored
 * copy      load functions and keys, and repeat that for slots whose primary failed meanwhile
 * count     check that the cluster holds the keys
 * declare   restore settings and users last, so that applications cannot log in to partial data
 * </pre>
 */
public final class Restore {
    private final DataScope data;
    private final NodeAccess access;
    private final RestoreOptions options;
    private final Consumer<String> listener;
    private final KeyWriter.Count count = new KeyWriter.Count();
    private final Set<String> problems = new LinkedHashSet<>();
    private volatile boolean started;
    private RestoreTarget target;
    private RestorePlan plan;

    /**
     * Creates a restore that starts with {@link #run}.
     *
     * @param listener receives progress and warnings, on any thread
     */
    public Restore(DataScope data, NodeAccess access, RestoreOptions options, Consumer<String> listener) {
        this.data = data;
        this.access = access;
        this.options = options;
        this.listener = listener;
    }

    /**
     * Runs the restore.
     *
     * @throws CommandFailure if the restore is refused or cannot finish; the message states whether the cluster has
     *     changed
     */
    public RestoreResult run(BackupSource source) {
        try (ShardWorkers workers =
                new ShardWorkers(Runtime.getRuntime().availableProcessors() * 2, this::reportProgress)) {
            data.requireManaged();
            target = new RestoreTarget(data, access);
            plan = new RestorePlan(target, options, listener, source, workers);
            BackupContents contents = plan.input.contents();
            if (options.has(Flag.DRY_RUN)) {
                return new RestoreResult(contents.keys(), 0, contents.expired(), 0, plan.obstacles());
            }
            listener.accept("Restoring " + contents.keys() + (contents.keys() == 1 ? " key" : " keys") + " from "
                    + source
                    + source.manifest()
                            .groupName()
                            .map(name -> " (group " + name + ")")
                            .orElse("")
                    + destination() + ".");
            started = true;
            execute();
            return new RestoreResult(
                    count.restored.sum(),
                    count.present.sum(),
                    count.expired.sum(),
                    count.unreadable.count(),
                    List.copyOf(problems));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, describe(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, describe("interrupted"), e);
        }
    }

    /** Names the number of shards only for a whole backup: selected keys may belong to just some of them. */
    private String destination() {
        if (data.isGroup()) {
            return " into " + data;
        }
        int shards = target.shards().size();
        return plan.full ? " into " + shards + (shards == 1 ? " shard" : " shards") : "";
    }

    private String describe(String cause) {
        if (!started) {
            return "Nothing was restored: " + cause + ".";
        }
        return "The restore stopped after " + count.restored.sum() + " keys: " + cause
                + ". To continue, run the command again" + (options.isPartial() ? "." : " with --resume.");
    }

    private void reportProgress() {
        listener.accept(started ? count.restored.sum() + " keys restored so far." : "Checking the backup.");
    }

    private void execute() throws IOException, InterruptedException {
        RestoreMarker marker = new RestoreMarker(target);
        try (KeyLossDetector lossDetector = new KeyLossDetector(target)) {
            if (plan.full) {
                marker.write(plan.input.contents().id());
            }
            copy(SlotSet.all(), count, listener);
            repairLosses(lossDetector);
            if (count.unreadable.count() > 0) {
                problems.add("The servers rejected the values of " + count.unreadable
                        + ". Use the same kind and version of server, with the same modules, as the saved "
                        + data.kind() + ".");
            }
            if (plan.full) {
                checkKeyCount(lossDetector);
                if (!plan.declarations.equals(SavedDeclarations.NONE)) {
                    problems.addAll(DeclarationRestorer.of(data, options, listener)
                            .declare(plan.declarations, options.has(Flag.FORCE)));
                }
                try {
                    repairLosses(lossDetector);
                } catch (RestoreFailure e) {
                    // A forced maxmemory has evicted keys. Resuming would evict others.
                    problems.add("After the settings were restored, " + e.getMessage() + ".");
                }
                marker.remove();
            }
        }
    }

    /** Restores again the slots that may have lost keys. Returns whether there were any. */
    private boolean repairLosses(KeyLossDetector lossDetector) throws IOException, InterruptedException {
        boolean repaired = false;
        for (SlotSet lost = lossDetector.pollLostSlots(); !lost.isEmpty(); lost = lossDetector.pollLostSlots()) {
            listener.accept("A primary was replaced or restarted and may have lost keys. Restoring its "
                    + (data.isGroup() ? "keys" : "slots") + " again.");
            copy(lost, new KeyWriter.Count(), message -> {});
            repaired = true;
        }
        return repaired;
    }

    /**
     * @param unrestoredSlots slots whose keys may still have their values from before the restore; in other slots, only
     *     clients have changed keys
     */
    private void copy(SlotSet unrestoredSlots, KeyWriter.Count counted, Consumer<String> messages)
            throws IOException, InterruptedException {
        boolean replace = options.has(Flag.REPLACE);
        problems.addAll(new LibraryLoader(target, messages)
                .load(plan.input.contents().libraries(), replace, plan.functionShards()));
        plan.input.read(
                () -> new KeyWriter(target, replace ? unrestoredSlots : SlotSet.empty(), counted), plan.inOrder);
    }

    /**
     * Checks that the cluster holds the keys. DBSIZE is cheap but inexact while slots move, so a shortfall is confirmed
     * key by key.
     */
    private void checkKeyCount(KeyLossDetector lossDetector) throws IOException, InterruptedException {
        long keys = new RestoreMarker(target).otherKeys();
        if (count.unreadable.count() > 0 || keys >= plan.lastingKeys()) {
            return;
        }
        KeySample absent;
        do {
            KeySample found = new KeySample();
            plan.input.findAbsent(target, plan::isLasting, key -> found.add(key.name()));
            absent = found;
        } while (repairLosses(lossDetector));
        if (absent.count() > 0) {
            problems.add(
                    "The " + data.kind() + " lacks " + absent
                            + " that a client deleted during the restore. To restore them, run the command again with --resume.");
        }
    }

    /**
     * Writes keys to the primaries that own their slots. If a node rejects a key because the slot has moved or the shard
     * has a new primary, the key is sent again to the new owner. Used by one thread.
     */
    private static final class KeyWriter implements RestoreInput.Sink, KeyedPipeline.Listener<KeyWriter.PendingKey> {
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
}

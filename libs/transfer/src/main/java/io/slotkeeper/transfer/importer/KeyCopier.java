package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.Waits;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Copies the current state of keys from one source server to the cluster. Used by one thread. */
final class KeyCopier implements KeyReader.Receiver, Closeable {
    private static final long RETRY_DELAY_MILLIS = 100;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final RestoreTarget target;
    private final Databases databases;
    private final SourceReader source;
    private final KeyReader reader;
    private final LargeKeys large;
    private final ClusterWriter writer;
    private final Waits waits;
    private volatile Set<SourceKey> stale = Set.of();

    KeyCopier(ImportContext context, SourceReader source, LargeKeys large) {
        this.target = context.target();
        this.databases = context.databases();
        this.source = source;
        this.reader = new KeyReader(source);
        this.large = large;
        this.waits = context.options().access().waits();
        this.writer = new ClusterWriter(context, large);
    }

    /** Applies changes and waits until they are in the cluster. Large keys that are not due yet stay stale. */
    void apply(List<Replay> replays, Collection<SourceKey> changed) throws IOException, InterruptedException {
        for (Replay replay : replays) {
            writer.replay(replay);
        }
        List<SourceKey> small = new ArrayList<>();
        for (SourceKey key : changed) {
            if (!large.invalidate(key)) {
                small.add(key);
            }
        }
        copy(small);
        copy(large.due());
        drain();
        stale = large.stale();
    }

    /** Returns the large keys that were stale after the last {@link #apply}. May be called on any thread. */
    Set<SourceKey> staleKeys() {
        return stale;
    }

    private void copy(Collection<SourceKey> keys) throws IOException, InterruptedException {
        reader.read(keys, this);
    }

    @Override
    public void onValue(SourceKey key, KeyState state, long offset, long costNanos) throws IOException {
        large.onCopy(key, state.payload().length, state.expiresAtMillis() != 0, offset, costNanos);
        writer.put(key, state);
    }

    @Override
    public void onGroupEnd(List<SourceKey> keys, long offset) {
        keys.forEach(key -> large.setUpperOffset(key, offset));
    }

    /**
     * Waits until the cluster has stored everything that was sent. Keys whose outcome is uncertain are copied again.
     */
    void drain() throws IOException, InterruptedException {
        writer.drain();
        long progressNanos = System.nanoTime();
        try (Waits.Retries wait = waits.retries(target.data())) {
            while (writer.hasUncertain()) {
                if (System.nanoTime() - progressNanos > RETRY_TIMEOUT_NANOS) {
                    throw new RestoreFailure(target.data() + " has refused keys for a minute; the last error was: "
                            + writer.lastError());
                }
                wait.onFailure(writer.lastError());
                // Wait for a transient cause, such as a failover, to pass.
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                target.refresh();
                Set<SourceKey> retries = writer.takeUncertain();
                copy(retries);
                writer.drain();
                if (writer.uncertainCount() < retries.size()) {
                    progressNanos = System.nanoTime();
                }
            }
        }
    }

    /** Copies all keys that belong to these slots, and deletes those that the source does not have. */
    void copyAll(SlotSet slots) throws IOException, InterruptedException {
        for (int database : source.databases()) {
            source.scan(database, keys -> copy(inSlots(keys, slots)));
        }
        drain();
        deleteSurplusKeys(slots);
    }

    private List<SourceKey> inSlots(List<SourceKey> keys, SlotSet slots) throws IOException {
        if (slots.size() == KeySlot.SLOTS) {
            return keys;
        }
        List<SourceKey> inside = new ArrayList<>();
        for (SourceKey key : keys) {
            if (source.owns(key) && slots.contains(KeySlot.of(databases.targetName(key)))) {
                inside.add(key);
            }
        }
        return inside;
    }

    /**
     * Deletes the keys in these slots that the source does not have. Slots that migrate meanwhile are scanned again,
     * because their keys may have moved to a shard that was already scanned.
     */
    void deleteSurplusKeys(SlotSet slots) throws IOException, InterruptedException {
        SlotSet left = slots;
        while (!left.isEmpty()) {
            SlotSet scanned = left;
            List<ShardMap.Shard> shards = target.fetchShards();
            for (ShardMap.Shard shard : shards) {
                if (shard.slots().intersects(scanned)) {
                    target.withRetries(() -> {
                        // Read the key again instead of deleting it, because it may have been recreated meanwhile.
                        scanCluster(target, shard, scanned, databases, keys -> copy(source.absent(keys)));
                        return null;
                    });
                }
            }
            drain();
            left = scanned.intersect(ShardMap.movedSlots(shards, target.fetchShards()));
        }
    }

    /** Lists the keys that a shard holds in these slots, by their names in the source. */
    static void scanCluster(
            RestoreTarget target,
            ShardMap.Shard shard,
            SlotSet slots,
            Databases databases,
            SourceReader.PageConsumer pages)
            throws IOException, InterruptedException {
        for (int database : target.usedDatabases()) {
            try (NodeLink link = target.open(shard, database)) {
                String cursor = "0";
                do {
                    List<ServerReply> page =
                            link.require("SCAN", cursor, "COUNT", "1000").elements();
                    pages.accept(page.get(1).elements().stream()
                            .map(ServerReply::bytes)
                            .filter(name -> slots.contains(KeySlot.of(name)) && !ImportMarker.is(database, name))
                            .flatMap(name -> databases.sourceKey(database, name).stream())
                            .toList());
                    cursor = page.get(0).text();
                } while (!cursor.equals("0"));
            }
        }
    }

    @Override
    public void close() {
        source.close();
        writer.close();
    }
}

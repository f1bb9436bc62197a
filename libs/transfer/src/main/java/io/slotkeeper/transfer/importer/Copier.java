package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Copies the current state of keys from one source server to the cluster. Used by one thread. */
final class Copier implements KeyReader.Receiver, Closeable {
    private static final long PAUSE_MILLIS = 100;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final RestoreTarget target;
    private final Databases databases;
    private final SourceReader source;
    private final KeyReader reader;
    private final LargeKeys large;
    private final Intake intake;
    private volatile Set<SourceKey> stale = Set.of();

    Copier(ImportContext context, SourceReader source, LargeKeys large) {
        this.target = context.target();
        this.databases = context.databases();
        this.source = source;
        this.reader = new KeyReader(source);
        this.large = large;
        this.intake = new Intake(context, large);
    }

    /** Applies changes and waits until they are in the cluster. Large keys that are not due yet stay stale. */
    void apply(List<Replay> replays, Collection<SourceKey> changed) throws IOException, InterruptedException {
        for (Replay replay : replays) {
            intake.replay(replay);
        }
        List<SourceKey> small = new ArrayList<>();
        for (SourceKey key : changed) {
            if (!large.invalidate(key)) {
                small.add(key);
            }
        }
        copy(small);
        copy(large.due());
        settle();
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
        intake.put(key, state);
    }

    @Override
    public void onGroupEnd(List<SourceKey> keys, long offset) {
        keys.forEach(key -> large.mayContain(key, offset));
    }

    /**
     * Waits until the cluster has stored everything that was sent. Keys whose outcome is uncertain are copied again.
     */
    void settle() throws IOException, InterruptedException {
        intake.settle();
        long progressNanos = System.nanoTime();
        while (intake.hasDoubtful()) {
            if (System.nanoTime() - progressNanos > PATIENCE_NANOS) {
                throw new RestoreFailure("the cluster has refused keys for a minute; the last error was: " + intake.trouble());
            }
            // Wait for a transient cause, such as a failover, to pass.
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            target.refresh();
            Set<SourceKey> again = intake.takeDoubtful();
            copy(again);
            intake.settle();
            if (intake.doubtfulCount() < again.size()) {
                progressNanos = System.nanoTime();
            }
        }
    }

    /** Copies all keys that belong to these slots, and deletes those that the source does not have. */
    void copyAll(SlotSet slots) throws IOException, InterruptedException {
        for (int database : databases.numbers()) {
            source.scan(database, keys -> copy(inSlots(keys, slots)));
        }
        settle();
        sweep(slots);
    }

    private List<SourceKey> inSlots(List<SourceKey> keys, SlotSet slots) throws IOException {
        if (slots.size() == KeySlot.SLOTS) {
            return keys;
        }
        List<SourceKey> inside = new ArrayList<>();
        for (SourceKey key : keys) {
            if (source.owns(key) && slots.contains(KeySlot.of(databases.nameOf(key)))) {
                inside.add(key);
            }
        }
        return inside;
    }

    /**
     * Deletes the keys in these slots that the source does not have. Slots that migrate meanwhile are scanned again,
     * because their keys may have moved to a shard that was already scanned.
     */
    void sweep(SlotSet slots) throws IOException, InterruptedException {
        SlotSet left = slots;
        while (!left.isEmpty()) {
            SlotSet swept = left;
            List<ShardMap.Shard> shards = target.presentShards();
            for (ShardMap.Shard shard : shards) {
                if (shard.slots().intersects(swept)) {
                    target.patiently(() -> {
                        // Read the key again instead of deleting it, because it may have been recreated meanwhile.
                        scanCluster(target, shard, swept, databases, keys -> copy(source.absent(keys)));
                        return null;
                    });
                }
            }
            settle();
            left = swept.intersect(ShardMap.moved(shards, target.presentShards()));
        }
    }

    /** Lists the keys that a shard holds in these slots, by their names in the source. */
    static void scanCluster(
            RestoreTarget target, ShardMap.Shard shard, SlotSet slots, Databases databases, SourceReader.KeyPages pages)
            throws IOException, InterruptedException {
        try (NodeLink link = target.open(shard)) {
            String cursor = "0";
            do {
                List<Answer> page =
                        link.require("SCAN", cursor, "COUNT", "1000").elements();
                List<SourceKey> here = page.get(1).elements().stream()
                        .map(Answer::bytes)
                        .filter(name -> slots.contains(KeySlot.of(name)) && !Arrays.equals(name, ImportMark.KEY))
                        .map(databases::keyOf)
                        .flatMap(Optional::stream)
                        .toList();
                pages.take(here);
                cursor = page.get(0).text();
            } while (!cursor.equals("0"));
        }
    }

    @Override
    public void close() {
        source.close();
        intake.close();
    }
}

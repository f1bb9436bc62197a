package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.KeyedPipeline;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.KeyText;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.node.Waits;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Copies the current state of keys from one source server to the cluster, and replays its commands. If the outcome of a
 * write is unknown, because the connection was lost or the slot has moved, the key becomes uncertain and is read again.
 * Used by one thread.
 */
final class KeyCopier implements KeyReader.Receiver, KeyedPipeline.Listener<KeyCopier.PendingWrite>, Closeable {
    private static final long RETRY_DELAY_MILLIS = 100;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final byte[] RESTORE = RespWriter.bytes("RESTORE");
    private static final byte[] ABSTTL = RespWriter.bytes("ABSTTL");
    private static final byte[] REPLACE = RespWriter.bytes("REPLACE");
    private static final byte[] UNLINK = RespWriter.bytes("UNLINK");
    private static final byte[] PTTL = RespWriter.bytes("PTTL");
    private static final long NO_SUCH_FIELD = -2;

    private final ImportContext context;
    private final RestoreTarget target;
    private final Databases databases;
    private final SourceReader source;
    private final KeyReader reader;
    private final LargeKeys large;
    private volatile Set<SourceKey> stale = Set.of();
    private final KeyedPipeline<PendingWrite> pipeline;
    private final StalledNodes stalls = new StalledNodes(System::nanoTime);
    private Set<SourceKey> uncertain = new LinkedHashSet<>();
    private Optional<byte[]> popped = Optional.empty();
    /** The last error that made a key uncertain. */
    private String lastError = "";

    KeyCopier(ImportContext context, SourceReader source, LargeKeys large) {
        this.target = context.target();
        this.databases = context.databases();
        this.source = source;
        this.reader = new KeyReader(source);
        this.large = large;
        this.context = context;
        this.pipeline = new KeyedPipeline<>(target, this);
    }

    /** Applies changes and waits until they are in the cluster. Large keys that are not due yet stay stale. */
    void apply(List<Replay> replays, Collection<SourceKey> changed) throws IOException, InterruptedException {
        for (Replay replay : replays) {
            replay(replay);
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
    public void onValue(SourceKey key, byte[] payload, long expiresAtMillis, long offset, long costNanos)
            throws IOException {
        large.onCopy(key, payload.length, expiresAtMillis != 0, offset, costNanos);
        put(key, payload, expiresAtMillis);
    }

    @Override
    public void onGroupEnd(List<SourceKey> keys, long offset) {
        keys.forEach(key -> large.setUpperOffset(key, offset));
    }

    /**
     * Waits until the cluster has stored everything that was sent. Keys whose outcome is uncertain are copied again.
     */
    void drain() throws IOException, InterruptedException {
        pipeline.drain();
        long progressNanos = System.nanoTime();
        try (Waits.Retries wait = context.waits().retries(target.data())) {
            while (!uncertain.isEmpty()) {
                if (System.nanoTime() - progressNanos > RETRY_TIMEOUT_NANOS) {
                    throw new RestoreFailure(
                            target.data() + " has refused keys for a minute; the last error was: " + lastError);
                }
                wait.onFailure(lastError);
                // Wait for a transient cause, such as a failover, to pass.
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                target.refresh();
                Set<SourceKey> retries = uncertain;
                uncertain = new LinkedHashSet<>();
                copy(retries);
                pipeline.drain();
                if (uncertain.size() < retries.size()) {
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
                    // Read the key again instead of deleting it, because it may have been recreated meanwhile.
                    scanCluster(context, shard, scanned, keys -> copy(source.absent(keys)));
                }
            }
            drain();
            left = scanned.intersect(ShardMap.movedSlots(shards, target.fetchShards()));
        }
    }

    /** Lists the keys that a shard holds in these slots, by their names in the source. A failure restarts the scan. */
    static void scanCluster(ImportContext context, ShardMap.Shard shard, SlotSet slots, SourceReader.PageConsumer pages)
            throws IOException {
        RestoreTarget target = context.target();
        target.withRetries(() -> {
            for (int database : target.usedDatabases()) {
                try (NodeLink link = target.open(shard, database)) {
                    String cursor = "0";
                    do {
                        List<ServerReply> page =
                                link.require("SCAN", cursor, "COUNT", "1000").elements();
                        pages.accept(page.get(1).elements().stream()
                                .map(ServerReply::bytes)
                                .filter(name -> slots.contains(KeySlot.of(name)) && !ImportMarker.is(database, name))
                                .flatMap(name -> context.databases().sourceKey(database, name).stream())
                                .toList());
                        cursor = page.get(0).text();
                    } while (!cursor.equals("0"));
                }
            }
            return null;
        });
    }

    /** The kind of a command, which determines how its reply is checked. */
    enum Kind {
        /** Replaces the whole key. */
        VALUE,
        REPLAY,
        POP,
        /** Replies 0 if the key has expired. */
        PERSIST,
        /** Replies -2 for a hash field that has expired. */
        FIELD_TTL,
        /** PTTL of a key that must have a TTL. */
        TTL_CHECK;

        static Kind of(Replay replay) {
            if (!replay.tracked()) {
                return REPLAY;
            }
            return switch (replay.name()) {
                case "PERSIST" -> PERSIST;
                case "HPEXPIREAT", "HPERSIST" -> FIELD_TTL;
                default -> replay.push().isPresent() ? POP : REPLAY;
            };
        }
    }

    record PendingWrite(SourceKey key, Kind kind, ShardNode node) {}

    /** Sets a key in the cluster to its state on the source. */
    private void put(SourceKey key, byte[] value, long expiresAtMillis) throws IOException {
        if (value.length == 0 && !databases.canName(key)) {
            // This was probably not a key, and its name in the cluster belongs to another database, so it must not be
            // deleted.
            return;
        }
        byte[] name = databases.targetName(key);
        context.changes().onChange(key);
        if (value.length == 0) {
            send(name, key, Kind.VALUE, name.length, UNLINK, name);
            return;
        }
        byte[] payload = target.dialect().adapt(value);
        target.requireWithinBulkLimit(name, payload.length);
        send(
                name,
                key,
                Kind.VALUE,
                payload.length,
                RESTORE,
                name,
                RespWriter.bytes(Long.toString(expiresAtMillis)),
                payload,
                ABSTTL,
                REPLACE);
    }

    private void send(byte[] name, SourceKey key, Kind kind, long size, byte[]... words) throws IOException {
        int slot = KeySlot.of(name);
        ShardNode node = target.owner(slot);
        stalls.requireProgress(node);
        pipeline.send(databases.targetDatabase(key.database()), slot, new PendingWrite(key, kind, node), size, words);
    }

    /** Replays a command of the source. If the cluster rejects or does not know the command, the key is read again. */
    private void replay(Replay replay) throws IOException {
        SourceKey key = replay.key();
        byte[] name = databases.targetName(key);
        context.changes().onChange(key);
        popped = Optional.empty();
        send(name, key, Kind.of(replay), replay.bytes(), replay.renamed(name));
        if (replay.expires()) {
            send(name, key, Kind.TTL_CHECK, name.length, PTTL, name);
        }
        if (replay.push().isPresent()) {
            pipeline.drain();
            Replay push = replay.push().get();
            if (popped.isPresent() && !large.isStale(key) && !uncertain.contains(key)) {
                replay(push.withArgument(popped.get()));
            } else {
                readAgain(push.key());
            }
        }
    }

    private void readAgain(SourceKey key) {
        if (!large.invalidate(key)) {
            uncertain.add(key);
        }
    }

    @Override
    public void onReply(ShardNode node, PendingWrite sent, ServerReply reply) throws IOException {
        stalls.onReply(node);
        if (sent.kind() != Kind.VALUE) {
            onReplayed(sent, reply);
        } else if (!reply.isError()) {
            context.keys().incrementAndGet();
        } else if (RestoreFailure.isUnreadable(reply)) {
            throw new RestoreFailure("the " + target.data().kind() + "'s servers cannot load the value of the key '"
                    + KeyText.of(sent.key().name())
                    + "', probably because they are too old: use servers at least as new as the source");
        } else if (RestoreFailure.isPermanent(reply)) {
            throw target.refusal(node, reply);
        } else {
            lastError = node + ": " + reply.text();
            uncertain.add(sent.key());
        }
    }

    private void onReplayed(PendingWrite sent, ServerReply reply) {
        if (reply.isError() || !matchesSource(sent.kind(), reply)) {
            readAgain(sent.key());
            return;
        }
        if (sent.kind() == Kind.POP) {
            popped = Optional.of(reply.bytes());
        }
        if (sent.kind() != Kind.TTL_CHECK) {
            context.keys().incrementAndGet();
        }
    }

    /**
     * Returns whether a replayed command had the same effect as on the source. The cluster lags behind, so a key or
     * field can expire there before the command that extends its TTL arrives.
     */
    private static boolean matchesSource(Kind kind, ServerReply reply) {
        return switch (kind) {
            case POP -> !reply.isNil();
            case PERSIST -> reply.integer() == 1;
            case FIELD_TTL -> reply.elements().stream().noneMatch(field -> field.integer() == NO_SUCH_FIELD);
            case TTL_CHECK -> reply.integer() >= 0;
            case VALUE, REPLAY -> true;
        };
    }

    @Override
    public void onLost(PendingWrite pending, boolean sent, IOException cause) {
        stalls.onLost(pending.node(), cause);
        lastError = cause.getMessage();
        uncertain.add(pending.key());
    }

    @Override
    public void close() {
        source.close();
        pipeline.close();
    }

    /**
     * Gives up on a primary whose writes keep timing out, as under {@code CLIENT PAUSE WRITE}. Such a primary passes the
     * import's other checks, and each batch of keys would cost another timeout. Used by one thread.
     */
    static final class StalledNodes {
        /** Less than a reply timeout, so the second timeout in a row ends the import. */
        private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(50);
        /** An older timeout says nothing about a node, which may have been replaced and promoted again since. */
        private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(5);

        private final LongSupplier clock;
        private final Map<ShardNode, Stall> stalls = new HashMap<>();

        /** The times of the first and the last timeout since the node's last reply. */
        private record Stall(long firstNanos, long lastNanos) {}

        /** @param clock returns a monotonic time in nanoseconds */
        StalledNodes(LongSupplier clock) {
            this.clock = clock;
        }

        void onReply(ShardNode node) {
            stalls.remove(node);
        }

        void onLost(ShardNode node, IOException cause) {
            if (cause instanceof SocketTimeoutException) {
                long now = clock.getAsLong();
                stalls.merge(
                        node,
                        new Stall(now, now),
                        (earlier, next) -> isRecent(earlier) ? new Stall(earlier.firstNanos(), now) : next);
            }
        }

        /** Throws if another write to the node is pointless. */
        void requireProgress(ShardNode node) throws RestoreFailure {
            Stall stall = stalls.get(node);
            if (stall != null && isRecent(stall) && stall.lastNanos() - stall.firstNanos() > RETRY_TIMEOUT_NANOS) {
                throw new RestoreFailure("the writes to " + node + " keep timing out");
            }
        }

        private boolean isRecent(Stall stall) {
            return clock.getAsLong() - stall.lastNanos() < EXPIRY_NANOS;
        }
    }
}

package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.KeyedPipeline;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.KeyText;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes keys and commands of the source to the cluster. If the outcome of a write is unknown, because the connection
 * was lost or the slot has moved, the key becomes uncertain and must be read again. Used by one thread.
 */
final class ClusterWriter implements KeyedPipeline.Listener<ClusterWriter.PendingWrite>, Closeable {
    private static final byte[] RESTORE = bytes("RESTORE");
    private static final byte[] ABSTTL = bytes("ABSTTL");
    private static final byte[] REPLACE = bytes("REPLACE");
    private static final byte[] UNLINK = bytes("UNLINK");
    private static final byte[] PTTL = bytes("PTTL");
    private static final long NO_SUCH_FIELD = -2;

    private final RestoreTarget target;
    private final Databases databases;
    private final ChangeWatch changes;
    private final LargeKeys large;
    private final KeyedPipeline<PendingWrite> pipeline;
    private final AtomicLong keys;
    private final StalledNodes stalls = new StalledNodes(System::nanoTime);
    private Set<SourceKey> uncertain = new LinkedHashSet<>();
    private Optional<byte[]> popped = Optional.empty();
    private String lastError = "";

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

    ClusterWriter(ImportContext context, LargeKeys large) {
        this.target = context.target();
        this.databases = context.databases();
        this.keys = context.keys();
        this.changes = context.changes();
        this.large = large;
        this.pipeline = new KeyedPipeline<>(target, this);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Sets a key in the cluster to its state on the source. */
    void put(SourceKey key, KeyState state) throws IOException {
        if (state.isAbsent() && !databases.canName(key)) {
            // This was probably not a key, and its name in the cluster belongs to another database, so it must not be
            // deleted.
            return;
        }
        byte[] name = databases.targetName(key);
        changes.onChange(key);
        if (state.isAbsent()) {
            send(name, key, Kind.VALUE, name.length, UNLINK, name);
            return;
        }
        byte[] payload = target.dialect().adapt(state.payload());
        target.requireWithinBulkLimit(name, payload.length);
        send(
                name,
                key,
                Kind.VALUE,
                payload.length,
                RESTORE,
                name,
                bytes(Long.toString(state.expiresAtMillis())),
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
    void replay(Replay replay) throws IOException {
        SourceKey key = replay.key();
        byte[] name = databases.targetName(key);
        changes.onChange(key);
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

    /** Waits until every write has been acknowledged or has made its key uncertain. */
    void drain() throws IOException {
        pipeline.drain();
    }

    /** Removes and returns the uncertain keys. The caller must read them again. */
    Set<SourceKey> takeUncertain() {
        Set<SourceKey> taken = uncertain;
        uncertain = new LinkedHashSet<>();
        return taken;
    }

    boolean hasUncertain() {
        return !uncertain.isEmpty();
    }

    int uncertainCount() {
        return uncertain.size();
    }

    /** Returns the last error that made a key uncertain. */
    String lastError() {
        return lastError;
    }

    @Override
    public void onReply(ShardNode node, PendingWrite sent, ServerReply reply) throws IOException {
        stalls.onReply(node);
        if (sent.kind() != Kind.VALUE) {
            onReplayed(sent, reply);
        } else if (!reply.isError()) {
            keys.incrementAndGet();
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
            keys.incrementAndGet();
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
        pipeline.close();
    }
}

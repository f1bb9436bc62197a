package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.Answer;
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
final class Intake implements KeyedPipeline.Outcome<Intake.Sent>, Closeable {
    private static final byte[] RESTORE = bytes("RESTORE");
    private static final byte[] ABSOLUTE = bytes("ABSTTL");
    private static final byte[] REPLACE = bytes("REPLACE");
    private static final byte[] UNLINK = bytes("UNLINK");
    private static final byte[] PTTL = bytes("PTTL");
    private static final long NO_SUCH_FIELD = -2;

    private final RestoreTarget target;
    private final Databases databases;
    private final ChangeWatch changes;
    private final LargeKeys large;
    private final KeyedPipeline<Sent> pipeline;
    private final AtomicLong keys;
    private Set<SourceKey> doubtful = new LinkedHashSet<>();
    private Optional<byte[]> popped = Optional.empty();
    private String trouble = "";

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

    record Sent(SourceKey key, Kind kind) {}

    Intake(ImportContext context, LargeKeys large) {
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
        byte[] name = databases.nameOf(key);
        changes.onChange(key);
        Sent sent = new Sent(key, Kind.VALUE);
        if (state.isAbsent()) {
            pipeline.send(KeySlot.of(name), sent, name.length, UNLINK, name);
            return;
        }
        byte[] payload = target.dialect().adapt(state.payload());
        target.requireTakes(name, payload.length);
        pipeline.send(
                KeySlot.of(name),
                sent,
                payload.length,
                RESTORE,
                name,
                bytes(Long.toString(state.expiresAtMillis())),
                payload,
                ABSOLUTE,
                REPLACE);
    }

    /** Replays a command of the source. If the cluster rejects or does not know the command, the key is read again. */
    void replay(Replay replay) throws IOException {
        SourceKey key = replay.key();
        byte[] name = databases.nameOf(key);
        changes.onChange(key);
        popped = Optional.empty();
        pipeline.send(KeySlot.of(name), new Sent(key, Kind.of(replay)), replay.bytes(), replay.renamed(name));
        if (replay.expires()) {
            pipeline.send(KeySlot.of(name), new Sent(key, Kind.TTL_CHECK), name.length, PTTL, name);
        }
        if (replay.push().isPresent()) {
            pipeline.settle();
            Replay push = replay.push().get();
            if (popped.isPresent() && !large.isStale(key) && !doubtful.contains(key)) {
                replay(push.withArgument(popped.get()));
            } else {
                readAgain(push.key());
            }
        }
    }

    private void readAgain(SourceKey key) {
        if (!large.invalidate(key)) {
            doubtful.add(key);
        }
    }

    /** Waits until every write has been acknowledged or has made its key uncertain. */
    void settle() throws IOException {
        pipeline.settle();
    }

    /** Removes and returns the uncertain keys. The caller must read them again. */
    Set<SourceKey> takeDoubtful() {
        Set<SourceKey> taken = doubtful;
        doubtful = new LinkedHashSet<>();
        return taken;
    }

    boolean hasDoubtful() {
        return !doubtful.isEmpty();
    }

    int doubtfulCount() {
        return doubtful.size();
    }

    /** Returns the last error that made a key uncertain. */
    String trouble() {
        return trouble;
    }

    @Override
    public void answered(ShardNode node, Sent sent, Answer answer) throws IOException {
        if (sent.kind() != Kind.VALUE) {
            onReplayed(sent, answer);
        } else if (!answer.isError()) {
            keys.incrementAndGet();
        } else if (RestoreFailure.isUnreadable(answer)) {
            throw new RestoreFailure("the cluster's servers cannot load the value of the key '" + KeyText.of(sent.key().name()) + "', probably because they are too old: use servers at least as new as the source");
        } else if (RestoreFailure.isFinal(answer)) {
            throw new RestoreFailure(node, answer);
        } else {
            trouble = node + ": " + answer.text();
            doubtful.add(sent.key());
        }
    }

    private void onReplayed(Sent sent, Answer answer) {
        if (answer.isError() || !isAsInSource(sent.kind(), answer)) {
            readAgain(sent.key());
            return;
        }
        if (sent.kind() == Kind.POP) {
            popped = Optional.of(answer.bytes());
        }
        if (sent.kind() != Kind.TTL_CHECK) {
            keys.incrementAndGet();
        }
    }

    /**
     * Returns whether a replayed command had the same effect as on the source. The cluster lags behind, so a key or
     * field can expire there before the command that extends its TTL arrives.
     */
    private static boolean isAsInSource(Kind kind, Answer answer) {
        return switch (kind) {
            case POP -> !answer.isAbsent();
            case PERSIST -> answer.integer() == 1;
            case FIELD_TTL -> answer.elements().stream().noneMatch(field -> field.integer() == NO_SUCH_FIELD);
            case TTL_CHECK -> answer.integer() >= 0;
            case VALUE, REPLAY -> true;
        };
    }

    @Override
    public void lost(Sent about, boolean sent, IOException why) {
        trouble = why.getMessage();
        doubtful.add(about.key());
    }

    @Override
    public void close() {
        pipeline.close();
    }
}

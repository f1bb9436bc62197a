package io.slotkeeper.client;

import io.slotkeeper.client.WriteConfirmer.BlockingCommands.Kind;
import io.slotkeeper.core.map.InSyncSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides whether a batch of writes on one connection is confirmed. For adapters, which send {@link #nextCommands} after
 * the writes, outside {@code MULTI} and without reconnecting, for as long as {@link #isPending} holds. Not thread-safe.
 *
 * <p>The batch is confirmed when {@code WAIT n} returns at least n, and the node is the shard's primary. n is the
 * shard's {@code acks} if the map was current at most 3 s before the reply, and otherwise all of the shard's replicas.
 * Each {@code WAIT} is short and uses the latest map, so a batch is confirmed once a dead replica has left the in-sync
 * set. After the timeout, or once the shard has another epoch, the outcome is unknown.
 *
 * <p>{@code WAIT} misses some changes, and then needs a <em>marker</em>: a key that is written and deleted just before.
 *
 * <ul>
 *   <li>No server counts the change of a command that has blocked, such as {@code BLPOP}. If it is unknown whether a write
 *       can block, {@code COMMAND INFO} precedes the first {@code WAIT}. If the server does not tell, the write gets an
 *       optional marker.
 *   <li>Redis 7.2 and later, and Valkey, count only the connection's own changes. If the application repeats a {@code SET NX} whose
 *       outcome was unknown, the second one changes nothing. Every shard therefore gets a marker after an unknown
 *       outcome. That marker is optional, so that a client without the permission for it can still write.
 * </ul>
 */
public final class Confirmation {
    private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(InSyncSet.CLIENT_MAX_AGE_MILLIS);
    private static final long FIRST_WAIT_MILLIS = 100;

    /** The waits grow, because each one aims at a later offset on Redis 7.0, and a distant replica must still reach it. */
    private static final long MAX_WAIT_MILLIS = 500;

    private static final int MAX_MARKERS = 3;

    private final WriteConfirmer confirmer;
    private final String address;
    private final WriteConfirmer.Primaries atStart;
    private final Optional<Shard> shard;
    private final Set<String> writes = new LinkedHashSet<>();

    /** The commands about which the server is being asked. */
    private List<String> questions = List.of();

    private boolean hasBlockingWrite;
    private Marker marker = Marker.UNDECIDED;
    private int markersSent;
    private long outcomesBeforeMarker;
    private long waitMillis = FIRST_WAIT_MILLIS;
    private Optional<Quorum> asked = Optional.empty();
    private OptionalLong deadlineNanos = OptionalLong.empty();
    private boolean confirmed;
    private Optional<String> failure = Optional.empty();

    private enum Marker {
        UNDECIDED,
        DUE,
        SETTLED
    }

    /** The number of replicas that confirms a write if the reply arrives by a certain time. */
    private record Quorum(int replicas, long validUntilNanos) {}

    Confirmation(WriteConfirmer confirmer, String address) {
        this.confirmer = confirmer;
        this.address = address;
        this.atStart = confirmer.primaries();
        this.shard = Optional.ofNullable(atStart.shards().get(address));
    }

    /** Returns why no write must be sent, because it could not be confirmed. A later map may remove the reason. */
    public Optional<String> refusal() {
        return obstacle(atStart).map(reason -> "the write was not sent, because it cannot be confirmed: " + reason);
    }

    /** Returns whether the slot map has primaries, and the node is none of them. */
    public boolean isMisdirected() {
        return shard.isEmpty() && !atStart.shards().isEmpty();
    }

    private Optional<String> obstacle(WriteConfirmer.Primaries primaries) {
        Shard now = primaries.shards().get(address);
        if (primaries.shards().isEmpty()) {
            return Optional.of("no coordinator has sent a slot map");
        } else if (now == null || shard.isEmpty()) {
            return Optional.of(address + " is not a primary in the slot map");
        } else if (!now.id().equals(shard.get().id())
                || now.epoch() != shard.get().epoch()) {
            return Optional.of("the primary of " + shard.get().id() + " has changed");
        } else if (now.acks().isEmpty()) {
            return Optional.of(now.id() + " does not protect confirmed writes; it needs a replica, and coordinators"
                    + " with --write-safety confirmed");
        }
        return Optional.empty();
    }

    /** Adds a write to the batch, before the first call of {@link #nextCommands}. */
    public void add(String command) {
        writes.add(command);
    }

    /** Returns whether the batch is neither confirmed nor failed. */
    public boolean isPending() {
        return !confirmed && failure.isEmpty();
    }

    /** Returns the message for the application if the outcome is unknown. */
    public Optional<String> failure() {
        return failure;
    }

    /** Returns the commands to send now, each as its name and arguments. The last one is {@code WAIT}. */
    public List<List<String>> nextCommands() {
        WriteConfirmer.Primaries primaries = confirmer.primaries();
        if (obstacle(primaries).isPresent()) {
            asked = Optional.empty();
            return List.of(List.of("WAIT", "0", "1"));
        }
        Shard now = primaries.shards().get(address);
        Quorum quorum = quorum(primaries.map(), now);
        asked = Optional.of(quorum);
        List<String> wait = List.of("WAIT", Integer.toString(quorum.replicas()), Long.toString(nextWaitMillis()));
        if (marker == Marker.UNDECIDED) {
            questions = writesOf(Kind.NOT_ASKED);
            if (!questions.isEmpty()) {
                return List.of(
                        Stream.concat(Stream.of("COMMAND", "INFO"), questions.stream())
                                .toList(),
                        wait);
            }
            decideMarker();
        }
        if (marker == Marker.SETTLED) {
            return List.of(wait);
        }
        markersSent++;
        String key = confirmer.nextMarkerKey(now);
        return List.of(List.of("PSETEX", key, "1000", "1"), List.of("UNLINK", key), wait);
    }

    private List<String> writesOf(Kind kind) {
        return writes.stream()
                .filter(write -> confirmer.blocking().kindOf(write) == kind)
                .toList();
    }

    private void decideMarker() {
        hasBlockingWrite = !writesOf(Kind.BLOCKING).isEmpty();
        boolean due =
                hasBlockingWrite || !writesOf(Kind.UNDISCLOSED).isEmpty() || confirmer.isInDoubt(shard.orElseThrow());
        marker = due ? Marker.DUE : Marker.SETTLED;
        outcomesBeforeMarker = confirmer.unknownOutcomes();
    }

    private Quorum quorum(SlotMap map, Shard now) {
        int acks = now.acks().orElseThrow();
        long nanos = confirmer.nanos();
        OptionalLong currentAt = confirmer.currentAt(map);
        return currentAt.isPresent() && nanos - currentAt.getAsLong() < MAX_AGE_NANOS
                ? new Quorum(acks, currentAt.getAsLong() + MAX_AGE_NANOS)
                : new Quorum(Math.max(acks, now.replicas().size()), nanos + MAX_AGE_NANOS);
    }

    private long nextWaitMillis() {
        long left = deadlineNanos.isEmpty()
                ? confirmer.timeout().toMillis()
                : TimeUnit.NANOSECONDS.toMillis(deadlineNanos.getAsLong() - confirmer.nanos());
        // With 0, WAIT would never time out.
        long millis = Math.max(1, Math.min(waitMillis, left));
        waitMillis = Math.min(2 * waitMillis, MAX_WAIT_MILLIS);
        return millis;
    }

    /**
     * Judges the replies to {@link #nextCommands}.
     *
     * @param replies a {@link Number} for an integer, a {@link List} for an array, and a {@link Throwable} for an
     *     error reply or a failure
     */
    public void onReplies(List<?> replies) {
        boolean markerSent = marker == Marker.DUE && asked.isPresent();
        if (!questions.isEmpty()) {
            confirmer.blocking().onReply(questions, replies.get(0));
            questions = List.of();
            decideMarker();
        }
        Object last = replies.get(replies.size() - 1);
        if (!(last instanceof Number count)) {
            abandon("WAIT failed (" + (last instanceof Throwable error ? error.getMessage() : last) + ")");
            return;
        }
        if (markerSent) {
            onMarkerReply(replies.get(0));
        }
        if (isPending()) {
            onCount(count.longValue());
        }
    }

    private void onMarkerReply(Object reply) {
        if (!(reply instanceof Throwable error)) {
            marker = Marker.SETTLED;
        } else if (markersSent >= MAX_MARKERS && hasBlockingWrite) {
            abandon("a blocking command needs a write to slotkeeper:confirm:*, which failed (" + error.getMessage()
                    + ")");
        } else if (markersSent >= MAX_MARKERS) {
            marker = Marker.SETTLED;
        }
    }

    private void onCount(long count) {
        long nanos = confirmer.nanos();
        if (marker == Marker.SETTLED
                && asked.isPresent()
                && count >= asked.get().replicas()
                && nanos - asked.get().validUntilNanos() <= 0) {
            confirmed = true;
            if (markersSent > 0) {
                confirmer.onCovered(shard.orElseThrow().id(), outcomesBeforeMarker);
            }
            return;
        }
        Optional<String> obstacle = obstacle(confirmer.primaries());
        if (obstacle.isPresent()) {
            abandon(obstacle.get());
        } else if (deadlineNanos.isEmpty()) {
            // The timeout starts only now, because the write itself may have blocked for any time.
            deadlineNanos = OptionalLong.of(nanos + confirmer.timeout().toNanos());
        } else if (nanos - deadlineNanos.getAsLong() >= 0) {
            abandon(count + " of " + asked.map(Quorum::replicas).orElse(1) + " required replicas of " + address
                    + " acknowledged it within " + confirmer.timeout().toMillis() + " ms");
        }
    }

    /**
     * Gives up, so that the outcome is unknown.
     *
     * @param reason a clause such as {@code the connection broke}
     * @return the message for the application
     */
    public String abandon(String reason) {
        confirmer.onUnknownOutcome();
        String message = "the write was not confirmed, because " + reason + ": it may or may not survive";
        failure = Optional.of(message);
        return message;
    }
}

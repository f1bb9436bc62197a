package io.slotkeeper.agent.slots;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records what failed {@code MIGRATE} calls may have left on the target. The state is kept from one command to the
 * next.
 */
final class FailedBatches {
    private final Set<Buffer> timedOut = new HashSet<>();

    /** Keys that the target lacked before a failed call. While the source has such a key, a copy on the target is stale. */
    private final Set<Buffer> unconfirmed = new HashSet<>();

    /** By slot: keys whose copies on the target must be deleted before any key is sent. */
    private final Map<Integer, Set<Buffer>> toClean = new HashMap<>();

    /** By slot: one key of a call that may still be in transit. */
    private final Map<Integer, Buffer> toFence = new HashMap<>();

    /** Records that the call for these keys, all of one slot, got no complete reply. */
    void markInterrupted(List<Buffer> keys) {
        timedOut.addAll(keys);
        Buffer shortest = Collections.min(keys, Comparator.comparingInt(Buffer::length));
        toFence.put(slotOf(shortest), shortest);
    }

    /** Records that the target may hold copies of these keys while the source still has them. */
    void markPossiblyStale(List<Buffer> keys) {
        unconfirmed.addAll(keys);
        keys.forEach(key ->
                toClean.computeIfAbsent(slotOf(key), slot -> new HashSet<>()).add(key));
    }

    void markMoved(List<Buffer> keys) {
        keys.forEach(timedOut::remove);
        keys.forEach(unconfirmed::remove);
    }

    /** Forgets the keys of these slots. Call it when the source has no keys left in them. */
    void forget(SlotSet slots) {
        timedOut.removeIf(key -> slots.contains(slotOf(key)));
        unconfirmed.removeIf(key -> slots.contains(slotOf(key)));
    }

    boolean hasTimedOut(Buffer key) {
        return timedOut.contains(key);
    }

    boolean isUnconfirmed(Buffer key) {
        return unconfirmed.contains(key);
    }

    /** Returns one of the slots that needs a cleanup, or empty if none does. */
    Optional<Integer> pendingSlot(SlotSet slots) {
        return Stream.concat(toFence.keySet().stream(), toClean.keySet().stream())
                .filter(slots::contains)
                .findFirst();
    }

    Optional<Buffer> keyToFence(int slot) {
        return Optional.ofNullable(toFence.get(slot));
    }

    void markFenced(int slot) {
        toFence.remove(slot);
    }

    List<Buffer> keysToClean(int slot) {
        return List.copyOf(toClean.getOrDefault(slot, Set.of()));
    }

    void markCleaned(int slot, List<Buffer> keys) {
        toClean.computeIfPresent(slot, (same, left) -> {
            keys.forEach(left::remove);
            return left.isEmpty() ? null : left;
        });
    }

    private static int slotOf(Buffer key) {
        return KeySlot.of(key.getBytes());
    }
}

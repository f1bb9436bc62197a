package io.slotkeeper.simulation.loss;

import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An append-only ledger of every acknowledged write, as clients saw it, and of every {@link Rollback}. */
final class WriteLedger {
    private final IdentityHashMap<Write, Acknowledgement> acknowledgements = new IdentityHashMap<>();
    private final Map<String, Served> served = new HashMap<>();
    private final List<Rollback> rollbacks = new ArrayList<>();

    /** Which node acknowledged a write, and when. */
    record Acknowledgement(FakeNode node, long nanos) {}

    private record Served(Write data, long nanos) {}

    /** Records everything that the primary of a shard holds as acknowledged. */
    void begin(String shard, FakeNode primary, long nanos) {
        for (Write write = primary.data; write != null; write = write.before()) {
            acknowledgements.put(write, new Acknowledgement(primary, nanos));
        }
        served.put(shard, new Served(primary.data, nanos));
    }

    /** Records a write, and returns the rollback that it reveals, if any. */
    Optional<Rollback> acknowledge(String shard, FakeNode node, Write write, long nanos) {
        Optional<Rollback> rollback = serve(shard, node, write, nanos);
        acknowledgements.put(write, new Acknowledgement(node, nanos));
        return rollback;
    }

    /** Records that clients see a data set from now on, and returns the rollback that this reveals, if any. */
    Optional<Rollback> serve(String shard, FakeNode node, Write data, long nanos) {
        Served before = served.put(shard, new Served(data, nanos));
        if (before == null || Write.holds(data, before.data)) {
            return Optional.empty();
        }
        Rollback rollback = new Rollback(shard, node, before.data, data, before.nanos, nanos);
        rollbacks.add(rollback);
        return Optional.of(rollback);
    }

    /** Returns the data set that the shard's clients saw last; null if it is empty. */
    Write served(String shard) {
        Served last = served.get(shard);
        return last == null ? null : last.data;
    }

    Acknowledgement acknowledgement(Write write) {
        return acknowledgements.get(write);
    }

    List<Rollback> rollbacks() {
        return rollbacks;
    }

    int size() {
        return acknowledgements.size();
    }
}

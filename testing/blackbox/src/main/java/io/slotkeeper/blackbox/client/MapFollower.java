package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;

/** Keeps the newest slot map, and when it was last current (docs/protocol.md, "Is the map current?"). Thread-safe. */
public final class MapFollower {
    private static final long CURRENT_MILLIS = 3_000;

    private final Recorder recorder;
    private volatile View view = new View(SlotMap.EMPTY, -CURRENT_MILLIS);

    record View(SlotMap map, long currentAt) {
        /** The rule of docs/confirmed-writes.md: {@code acks} with a current map, and otherwise all replicas. */
        int replicasToAwait(SlotMap.Shard shard, long now) {
            return now - currentAt < CURRENT_MILLIS
                    ? shard.acks()
                    : Math.max(shard.acks(), shard.replicas().size());
        }
    }

    MapFollower(Recorder recorder) {
        this.recorder = recorder;
    }

    public SlotMap map() {
        return view.map();
    }

    View view() {
        return view;
    }

    void poll(Host coordinator) {
        long asked = recorder.now();
        Rest.Reply reply = Rest.get(coordinator, "/v1/slots?current=true");
        if (reply.ok()) {
            update(SlotMap.parse(reply.json()), asked);
        } else if (reply.status() != 0) {
            update(SlotMap.parse(Rest.get(coordinator, "/v1/slots").json()), Long.MIN_VALUE);
        }
    }

    private synchronized void update(SlotMap map, long currentAt) {
        boolean newer = map.version() > view.map().version();
        view = new View(newer ? map : view.map(), Math.max(currentAt, view.currentAt()));
        if (newer) {
            map.shards()
                    .forEach(shard -> recorder.note("map %d: the primary of %s is %s, acks %d"
                            .formatted(
                                    map.version(), shard.id(), shard.primary().address(), shard.acks())));
        }
    }
}

package io.slotkeeper.client;

import io.slotkeeper.core.slot.SlotSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** A shard with three replicas, whose map and clock a test controls. At first the map is current, with two acks. */
final class FakeShard {
    static final String PRIMARY = "10.0.0.1:6379";
    static final SlotSet SLOTS = SlotSet.parse("100-199");

    SlotMap map = SlotMap.empty();
    OptionalLong currentAt = OptionalLong.of(0);
    long nanos;
    final WriteConfirmer confirmer =
            new WriteConfirmer(() -> map, any -> currentAt, () -> nanos, Duration.ofSeconds(5));

    FakeShard() {
        publish(1, OptionalInt.of(2));
    }

    void publish(long epoch, OptionalInt acks) {
        List<Node> replicas = List.of(node(2), node(3), node(4));
        Shard shard = new Shard(
                "s1", epoch, SLOTS, "active", Optional.of(node(1)), replicas, Set.of(), Shard.CLUSTER, acks, Set.of());
        map = SlotMap.of(map.version() + 1, List.of(shard));
    }

    void advance(long millis) {
        nanos += Duration.ofMillis(millis).toNanos();
    }

    private static Node node(int number) {
        return new Node("n" + number, "10.0.0." + number, 6379, "");
    }
}

package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests confirmed writes of the client libraries with real coordinators and agents. */
class ConfirmingAdaptersFailoverIT {
    static final RetryPolicy POLICY = RetryPolicy.DEFAULT.withRetryTimeout(SOON).withConfirmedWrites(SOON);

    @Test
    void noConfirmedWriteIsLost() throws InterruptedException {
        List<ConfirmedCounter> counters = new ArrayList<>();
        try (SystemCluster cluster = start(SystemOptions.of("confirming-adapters", 1, 2));
                SlotMapSubscription slots = subscribe(cluster, "s1", 2)) {
            try {
                for (ConfirmingAdapter adapter : ConfirmingAdapter.values()) {
                    counters.add(new ConfirmedCounter(
                            adapter, adapter.connect(slots, cluster.addresses().get(0), cluster.login(), POLICY)));
                }
                counters.forEach(ConfirmedCounter::awaitProgress);

                // The writes in flight are confirmed as soon as the replica has left the in-sync set.
                cluster.server(cluster.replicas("s1").get(0)).kill9();
                counters.forEach(ConfirmedCounter::awaitProgress);
                assertThat(counters)
                        .allSatisfy(counter -> assertThat(counter.failures()).isEmpty());

                String former = cluster.primary("s1");
                cluster.server(former).kill9();
                Await.until(
                        SOON, () -> "a failover", () -> !cluster.primary("s1").equals(former));
                cluster.heal();
                counters.forEach(ConfirmedCounter::awaitProgress);

                Promote.bySwitchover(cluster.rest(), "s1");
                counters.forEach(ConfirmedCounter::awaitProgress);
            } finally {
                for (ConfirmedCounter counter : counters) {
                    counter.stop();
                }
            }
        }
        counters.forEach(ConfirmedCounter::assertNothingLost);
    }

    static SystemCluster start(SystemOptions options) {
        return SystemCluster.start(options.inOneJvm().withCoordinatorFlags("--write-safety=confirmed"));
    }

    static SlotMapSubscription subscribe(SystemCluster cluster, String shard, int acks) {
        SlotMapSubscription slots =
                SlotMapSubscription.to(Coordinators.at(cluster.rest().base()));
        Await.until(
                SOON,
                () -> acks + " acks in " + slots.map(),
                () -> slots.map()
                        .shard(shard)
                        .filter(found -> found.acks().orElse(0) == acks)
                        .isPresent());
        return slots;
    }
}

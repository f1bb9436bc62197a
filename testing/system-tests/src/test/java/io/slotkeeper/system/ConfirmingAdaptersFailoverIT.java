package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.UnconfirmedWriteException;
import io.slotkeeper.client.WriteConfirmer;
import io.slotkeeper.system.ConfirmingAdapter.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;

/** Tests confirmed writes of the client libraries with real coordinators and agents. */
class ConfirmingAdaptersFailoverIT {
    private static final RetryPolicy POLICY =
            RetryPolicy.DEFAULT.withRetryTimeout(SOON).withConfirmedWrites(SOON);

    @Test
    void noConfirmedWriteIsLost() throws InterruptedException {
        List<Counter> counters = new ArrayList<>();
        try (SystemCluster cluster = start(SystemOptions.of("confirming-adapters", 1, 2));
                SlotMapSubscription slots = subscribe(cluster, "s1", 2)) {
            try {
                for (ConfirmingAdapter adapter : ConfirmingAdapter.values()) {
                    counters.add(new Counter(
                            adapter, adapter.connect(slots, cluster.addresses().get(0), POLICY)));
                }
                counters.forEach(Counter::awaitProgress);

                // The writes in flight are confirmed as soon as the replica has left the in-sync set.
                cluster.server(cluster.replicas("s1").get(0)).kill9();
                counters.forEach(Counter::awaitProgress);
                assertThat(counters)
                        .allSatisfy(counter -> assertThat(counter.failures).isEmpty());

                String former = cluster.primary("s1");
                cluster.server(former).kill9();
                Await.until(
                        SOON, () -> "a failover", () -> !cluster.primary("s1").equals(former));
                cluster.heal();
                counters.forEach(Counter::awaitProgress);

                Promote.bySwitchover(cluster.rest(), "s1");
                counters.forEach(Counter::awaitProgress);
            } finally {
                for (Counter counter : counters) {
                    counter.stop();
                }
            }
        }
        for (Counter counter : counters) {
            assertThat(counter.setbacks).as(counter.key).isEmpty();
            assertThat(counter.failures).as(counter.key).allMatch(ConfirmingAdapter::isUnknownOutcome);
        }
    }

    @Test
    @SuppressWarnings("deprecation") // This pool is the Sentinel client that lends its connections.
    void aSentinelClientOfAGroupConfirmsItsWrites() {
        try (SystemCluster cluster = start(SystemOptions.ofGroups("confirming-group", List.of("mymaster"), 1));
                SlotMapSubscription slots = subscribe(cluster, "mymaster", 1);
                JedisSentinelPool pool = new JedisSentinelPool(
                        "mymaster", Set.of(cluster.coordinators().topology("c1").toString()));
                Jedis jedis = pool.getResource()) {
            assertThat(push(WriteConfirmer.of(slots, SOON), jedis)).isOne();

            cluster.server(cluster.replicas("mymaster").get(0)).kill9();

            assertThatThrownBy(() -> push(WriteConfirmer.of(slots, Duration.ofMillis(100)), jedis))
                    .isInstanceOf(UnconfirmedWriteException.class);
        }
    }

    /** The recipe in {@code docs/clients.md}. */
    private static long push(WriteConfirmer confirmer, Jedis jedis) {
        return confirmer.write(
                jedis.getConnection().getHostAndPort().toString(),
                "RPUSH",
                () -> jedis.rpush("jobs", "one"),
                (name, arguments) -> jedis.sendCommand(() -> name.getBytes(UTF_8), arguments));
    }

    private static SystemCluster start(SystemOptions options) {
        return SystemCluster.start(options.inOneJvm().withCoordinatorFlags("--write-safety=confirmed"));
    }

    private static SlotMapSubscription subscribe(SystemCluster cluster, String shard, int acks) {
        SlotMapSubscription slots =
                SlotMapSubscription.to(Coordinators.at(cluster.rest().base()));
        Await.until(SOON, () -> acks + " acks in " + slots.map(), () -> slots.map()
                .shard(shard)
                .filter(found -> found.acks().orElse(0) == acks)
                .isPresent());
        return slots;
    }

    /** Increments a key. A reply that is not above the last confirmed one shows that a confirmed write was lost. */
    private static final class Counter {
        private final String key;
        private final Client redis;
        private final Thread thread = new Thread(this::run);
        private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
        private final Queue<String> setbacks = new ConcurrentLinkedQueue<>();
        private volatile long confirmed;
        private volatile boolean stopped;

        Counter(ConfirmingAdapter adapter, Client redis) {
            this.key = adapter.name();
            this.redis = redis;
            thread.setDaemon(true);
            thread.start();
        }

        private void run() {
            while (!stopped) {
                try {
                    long value = redis.incr(key);
                    if (value <= confirmed) {
                        setbacks.add(value + " after " + confirmed);
                    }
                    confirmed = value;
                } catch (RuntimeException e) {
                    failures.add(e);
                }
                LockSupport.parkNanos(1_000_000);
            }
        }

        void awaitProgress() {
            long before = confirmed;
            Await.until(SOON, () -> "writes of " + key + " after " + failures, () -> confirmed > before + 20);
        }

        void stop() throws InterruptedException {
            stopped = true;
            thread.join(SOON.toMillis());
            redis.close();
            System.out.println(key + " confirmed " + confirmed + " writes; failures: " + failures);
        }
    }
}

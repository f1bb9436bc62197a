package io.slotkeeper.bench.clients;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.QuickstartContender;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Measures the throughput of plain and confirmed {@code SET} through the adapters. The two kinds alternate on one
 * cluster, so that a change in the machine's load affects both.
 */
public record ConfirmedBench(BenchSetup layout, int threads, int rounds, Duration length, Consumer<String> progress) {
    private static final int WARM_UP_ROUNDS = 2;
    private static final int KEYS = 100_000;
    private static final String VALUE = "v".repeat(64);

    /** Starts a cluster, and measures the adapters one after another. */
    public ConfirmedReport run(BenchSession session, List<ClientLibrary> libraries) {
        progress.accept("starting " + layout.shards() + " shards with " + layout.replicas() + " replica(s) each");
        return session.with(() -> QuickstartContender.startConfirming(layout), cluster -> {
            ExecutorService writers = Executors.newFixedThreadPool(threads);
            try (SlotMapSubscription slots =
                    SlotMapSubscription.to(Coordinators.at(cluster.client().coordinators()))) {
                awaitFullInSyncSets(slots);
                List<ConfirmedReport.Row> rows = new ArrayList<>();
                for (ClientLibrary library : libraries) {
                    rows.add(measure(library, cluster, slots, writers));
                }
                return new ConfirmedReport(threads, rows);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BenchFailure("Stopped.");
            } catch (ExecutionException e) {
                throw new BenchFailure("A write failed: " + e.getCause());
            } catch (TimeoutException e) {
                throw new BenchFailure("The replicas did not join the in-sync sets within a minute.");
            } finally {
                writers.shutdownNow();
            }
        });
    }

    private void awaitFullInSyncSets(SlotMapSubscription slots)
            throws InterruptedException, ExecutionException, TimeoutException {
        SlotMap map = slots.map();
        while (map.shards().isEmpty()
                || map.shards().stream().anyMatch(shard -> shard.acks().orElse(0) < layout.replicas())) {
            map = slots.after(map).get(1, TimeUnit.MINUTES);
        }
    }

    private ConfirmedReport.Row measure(
            ClientLibrary library, QuickstartContender cluster, SlotMapSubscription slots, ExecutorService writers)
            throws InterruptedException, ExecutionException {
        progress.accept("measuring " + library.label());
        ClientLibrary.Connected plain = library.withAdapter(slots, cluster.addresses(), RetryPolicy.DEFAULT);
        ClientLibrary.Connected confirming =
                library.withAdapter(slots, cluster.addresses(), RetryPolicy.DEFAULT.withConfirmedWrites());
        try {
            List<Double> plainRates = new ArrayList<>();
            List<Double> confirmedRates = new ArrayList<>();
            for (int round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
                plainRates.add(writesPerSecond(plain.write(), writers));
                confirmedRates.add(writesPerSecond(confirming.write(), writers));
            }
            return new ConfirmedReport.Row(
                    library.label(),
                    plainRates.stream().skip(WARM_UP_ROUNDS).toList(),
                    confirmedRates.stream().skip(WARM_UP_ROUNDS).toList());
        } finally {
            plain.close().run();
            confirming.close().run();
        }
    }

    private double writesPerSecond(ClientLibrary.Write client, ExecutorService writers)
            throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Callable<Long> writer = () -> {
            long writes = 0;
            for (; System.nanoTime() - start < length.toNanos(); writes++) {
                client.set("key:" + ThreadLocalRandom.current().nextInt(KEYS), VALUE);
            }
            return writes;
        };
        long total = 0;
        for (Future<Long> writes : writers.invokeAll(Collections.nCopies(threads, writer))) {
            total += writes.get();
        }
        return total * 1e9 / (double) (System.nanoTime() - start);
    }
}

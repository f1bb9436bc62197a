package io.slotkeeper.bench.simulate;

import io.slotkeeper.simulation.scenario.Simulator;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Threads that run seeds until one violates an invariant or none is left. */
final class SeedWorkers {
    private static final long REPORT_NANOS = 10_000_000_000L;
    private static final long JOIN_MILLIS = 500;

    private final Simulator simulator;
    private final long from;
    private final long end;
    private final AtomicLong next;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong lowestViolating = new AtomicLong(Long.MAX_VALUE);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private Totals totals = Totals.NONE;

    SeedWorkers(Simulator simulator, long from, long count) {
        this.simulator = simulator;
        this.from = from;
        this.end = from + count;
        this.next = new AtomicLong(from);
    }

    /** Blocks until all threads are done. By then, every seed below the lowest violating seed has been run. */
    void run(int threads, Consumer<String> progress) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            Thread worker = new Thread(this::work, "simulator-" + i);
            worker.setDaemon(true);
            workers.add(worker);
            worker.start();
        }
        try {
            await(workers, progress);
        } finally {
            next.set(end);
        }
        if (failure.get() != null) {
            throw new IllegalStateException("the simulator itself failed: " + failure.get(), failure.get());
        }
    }

    private void await(List<Thread> workers, Consumer<String> progress) throws InterruptedException {
        long start = System.nanoTime();
        long lastReportNanos = start;
        for (Thread worker : workers) {
            while (worker.isAlive()) {
                worker.join(JOIN_MILLIS);
                long now = System.nanoTime();
                if (now - lastReportNanos >= REPORT_NANOS) {
                    lastReportNanos = now;
                    long seeds = done.get();
                    progress.accept(seeds + " of " + (end - from) + " seeds, " + Math.round(seeds * 1e9 / (now - start))
                            + " per second");
                }
            }
        }
    }

    private void work() {
        Totals threadTotals = Totals.NONE;
        try {
            for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
                Simulator.Outcome outcome = simulator.run(seed);
                threadTotals = threadTotals.plus(outcome);
                done.incrementAndGet();
                if (outcome.violation().isPresent()) {
                    lowestViolating.accumulateAndGet(seed, Math::min);
                    next.set(end);
                }
            }
        } catch (RuntimeException | Error e) {
            failure.compareAndSet(null, e);
            next.set(end);
        }
        add(threadTotals);
    }

    private synchronized void add(Totals threadTotals) {
        totals = totals.plus(threadTotals);
    }

    synchronized Totals totals() {
        return totals;
    }

    OptionalLong violating() {
        long seed = lowestViolating.get();
        return seed == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(seed);
    }
}

package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.simulation.scenario.DeltaDebugging;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Runs the schedules of many seeds. Several run in parallel, because they mostly wait for servers. */
public final class Comparisons {
    private static final int MAX_SHRINK_RUNS = 40;
    private static final int REPEATS = 3;
    private static final long SHRINK_TIMEOUT_NANOS = 120_000_000_000L;

    private final Comparison comparison;
    private final LongFunction<Schedule> schedules;
    private final AtomicReference<Comparison.Difference> found = new AtomicReference<>();
    private final List<Comparison.Difference> races = new CopyOnWriteArrayList<>();

    /** Creates comparisons with servers of this binary, in cluster mode or without it. */
    public Comparisons(RedisBinary binary, boolean standalone) {
        this.comparison = new Comparison(binary);
        this.schedules = standalone ? Schedule::standalone : Schedule::of;
    }

    /**
     * Runs a range of seeds until one shows a difference that also occurs in {@value #REPEATS} more runs.
     *
     * @param parallelism how many clusters run in parallel
     * @param progress receives the number of completed seeds, on any thread
     * @return the shortest differing schedule that was found in at most {@value #MAX_SHRINK_RUNS} further runs
     * @throws InterruptedException if the thread is interrupted; the clusters stop soon afterwards
     */
    public Optional<Comparison.Difference> run(long from, long count, int parallelism, LongConsumer progress)
            throws InterruptedException {
        AtomicLong next = new AtomicLong(from);
        AtomicLong finished = new AtomicLong();
        ExecutorService workers = Executors.newFixedThreadPool(parallelism);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < parallelism; i++) {
                running.add(workers.submit(() -> {
                    for (long seed = next.getAndIncrement();
                            seed < from + count && found.get() == null;
                            seed = next.getAndIncrement()) {
                        comparison.run(schedules.apply(seed)).ifPresent(this::repeat);
                        progress.accept(finished.incrementAndGet());
                    }
                }));
            }
            for (Future<?> worker : running) {
                worker.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a comparison failed: " + e.getCause(), e);
        } finally {
            next.set(from + count);
            workers.shutdown();
            workers.awaitTermination(1, TimeUnit.MINUTES);
        }
        return Optional.ofNullable(found.get()).map(this::shortest);
    }

    /**
     * Returns the differences that did not occur in every repeat. Real servers do not always end a schedule in the same
     * state, and these are the outcomes that the simulator does not model.
     */
    public List<Comparison.Difference> races() {
        return List.copyOf(races);
    }

    private void repeat(Comparison.Difference difference) {
        if (IntStream.range(0, REPEATS)
                .anyMatch(run -> comparison.run(difference.schedule()).isEmpty())) {
            races.add(difference);
        } else {
            found.compareAndSet(null, difference);
        }
    }

    private Comparison.Difference shortest(Comparison.Difference first) {
        long end = System.nanoTime() + SHRINK_TIMEOUT_NANOS;
        int[] runs = {0};
        AtomicReference<Comparison.Difference> shortest = new AtomicReference<>(first);
        Schedule schedule = first.schedule();
        DeltaDebugging.shortest(schedule.steps().subList(0, first.step()), steps -> {
            Optional<Comparison.Difference> difference = runs[0]++ < MAX_SHRINK_RUNS && System.nanoTime() - end < 0
                    ? comparison.run(schedule.with(steps))
                    : Optional.empty();
            difference.ifPresent(shortest::set);
            return difference.isPresent();
        });
        return shortest.get();
    }
}

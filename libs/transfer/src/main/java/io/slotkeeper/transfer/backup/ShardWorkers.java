package io.slotkeeper.transfer.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs one task for each shard in parallel, and reports progress periodically. */
final class ShardWorkers implements AutoCloseable {
    private static final long PROGRESS_INTERVAL_SECONDS = 5;

    private final ExecutorService threads;
    private final Runnable progressListener;

    interface Task<I, T> {
        T run(I item) throws IOException, InterruptedException;
    }

    /**
     * Creates a pool with the given number of threads.
     *
     * @param progressListener called every few seconds while tasks are running
     */
    ShardWorkers(int threadCount, Runnable progressListener) {
        this.threads = Executors.newFixedThreadPool(
                threadCount, Thread.ofPlatform().name("shard").daemon().factory());
        this.progressListener = progressListener;
    }

    /**
     * Runs a task for each item, and waits for all of them.
     *
     * @return the results, in the order of the items
     * @throws IOException the first failure; the other tasks may still be running
     */
    <I, T> List<T> runAll(List<I> items, Task<I, T> task) throws IOException, InterruptedException {
        CompletionService<T> completions = new ExecutorCompletionService<>(threads);
        List<Future<T>> futures = items.stream()
                .map(item -> completions.submit(() -> task.run(item)))
                .toList();
        for (int left = items.size(); left > 0; ) {
            Future<T> next = completions.poll(PROGRESS_INTERVAL_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                progressListener.run();
            } else {
                result(next);
                left--;
            }
        }
        List<T> results = new ArrayList<>();
        for (Future<T> future : futures) {
            results.add(result(future));
        }
        return results;
    }

    private static <T> T result(Future<T> future) throws IOException, InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case OutOfMemoryError outOfMemory -> throw RestoreFailure.of(outOfMemory);
                default -> throw new IllegalStateException(e.getCause());
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

package io.slotkeeper.transfer.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Does the same for many shards at a time, and says now and then how far it is. */
final class Crew implements AutoCloseable {
    private static final long TELL_SECONDS = 5;

    private final ExecutorService threads;
    private final Runnable tell;

    /**
     * Of so many threads.
     *
     * @param tell called while the work goes on
     */
    Crew(int most, Runnable tell) {
        this.threads = Executors.newFixedThreadPool(most, task -> {
            Thread thread = new Thread(task, "shard");
            thread.setDaemon(true);
            return thread;
        });
        this.tell = tell;
    }

    /**
     * Waits for all.
     *
     * @return the results, in the order of the tasks
     * @throws IOException the first failure; the others may still be at work then
     */
    <T> List<T> all(List<Callable<T>> tasks) throws IOException, InterruptedException {
        CompletionService<T> ended = new ExecutorCompletionService<>(threads);
        List<Future<T>> futures = tasks.stream().map(ended::submit).toList();
        for (int left = tasks.size(); left > 0; ) {
            Future<T> next = ended.poll(TELL_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                tell.run();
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
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof OutOfMemoryError full) {
                throw RestoreFailure.of(full);
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.StopSignal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs one benchmark on its own thread, so that Ctrl-C, SIGTERM and SIGHUP can stop it at any point. A signal closes
 * the benchmark's clusters, which makes its current step fail and leaves nothing behind.
 */
public final class BenchSession {
    private static final long UNWIND_MILLIS = 20_000;

    private final List<Disposable> open = new ArrayList<>();
    private boolean stopping;

    /**
     * Runs the benchmark.
     *
     * @return the exit code of the benchmark, or of the signal that stopped it
     * @throws CommandFailure if the benchmark could not continue
     */
    public ExitCode run(Function<BenchSession, ExitCode> work) {
        StopSignal signal = StopSignal.listen();
        CompletableFuture<ExitCode> result = new CompletableFuture<>();
        Thread worker = new Thread(() -> work(work, result), "bench");
        // A hanging benchmark must not keep the process from exiting.
        worker.setDaemon(true);
        worker.start();
        CompletableFuture.anyOf(result.handle((code, failure) -> true), signal.received())
                .join();
        if (!signal.isStopped()) {
            return outcome(result);
        }
        worker.interrupt();
        closeAll();
        awaitEnd(worker);
        return signal.await();
    }

    /**
     * Starts a cluster, uses it, and closes it afterwards or when the benchmark is stopped.
     *
     * @param use the work to do; its result is returned
     */
    public <C extends Disposable, R> R with(Supplier<C> start, Function<C, R> use) {
        try (C cluster = start.get()) {
            register(cluster);
            try {
                return use.apply(cluster);
            } finally {
                unregister(cluster);
            }
        }
    }

    private synchronized void register(Disposable cluster) {
        if (stopping) {
            throw new BenchFailure("Stopped.");
        }
        open.add(cluster);
    }

    private synchronized void unregister(Disposable cluster) {
        open.remove(cluster);
    }

    private void closeAll() {
        List<Disposable> clusters;
        synchronized (this) {
            stopping = true;
            clusters = List.copyOf(open);
        }
        clusters.forEach(Disposable::close);
    }

    // This is the top of the worker thread, so every failure is passed on.
    private void work(Function<BenchSession, ExitCode> work, CompletableFuture<ExitCode> result) {
        try {
            result.complete(work.apply(this));
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
    }

    private static ExitCode outcome(CompletableFuture<ExitCode> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof CommandFailure known) {
                throw known;
            }
            if (e.getCause() instanceof BenchFailure known) {
                throw new CommandFailure(ExitCode.FAILED, known.getMessage(), known);
            }
            throw e;
        }
    }

    private static void awaitEnd(Thread worker) {
        try {
            TimeUnit.MILLISECONDS.timedJoin(worker, UNWIND_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

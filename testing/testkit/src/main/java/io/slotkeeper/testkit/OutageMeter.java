package io.slotkeeper.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures outages as an application's users see them. Several threads repeat an operation, and this class records the
 * longest time for which a thread had no successful answer. Waiting counts the same as errors. Thread-safe.
 */
public final class OutageMeter implements AutoCloseable {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    private final List<Worker> workers = new ArrayList<>();
    private final ConcurrentLinkedQueue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Duration pause;
    private volatile boolean stopped;

    /** The operation that the threads repeat. */
    public interface Operation {
        /**
         * Runs the operation once and waits for the answer.
         *
         * @param thread the index of the thread, from 0
         * @param number the thread's operation count, from 0
         */
        void run(int thread, long number) throws Exception;
    }

    private OutageMeter(Duration pause) {
        this.pause = pause;
    }

    /**
     * Starts the threads.
     *
     * @param pause the pause after each successful operation
     */
    public static OutageMeter start(int threads, Duration pause, Operation operation) {
        OutageMeter gaps = new OutageMeter(pause);
        for (int i = 0; i < threads; i++) {
            gaps.workers.add(gaps.new Worker(i, operation));
        }
        gaps.workers.forEach(Thread::start);
        return gaps;
    }

    /** Returns the number of successful operations of all threads. */
    public long answers() {
        return workers.stream().mapToLong(worker -> worker.answers.get()).sum();
    }

    /** Clears the errors and the longest gaps. */
    public void reset() {
        errors.clear();
        workers.forEach(worker -> worker.longest.set(0));
    }

    /**
     * Returns the longest gap between two answers to one thread since the last reset, including a gap that is still
     * open.
     */
    public Duration longest() {
        long now = System.nanoTime();
        return Duration.ofNanos(workers.stream()
                .mapToLong(worker -> Math.max(worker.longest.get(), now - worker.answeredAt))
                .max()
                .orElse(0));
    }

    /** Returns whether every thread has received an answer after this {@link System#nanoTime()}. */
    public boolean haveAllAnswersSince(long nanoTime) {
        return workers.stream().allMatch(worker -> worker.answeredAt - nanoTime > 0);
    }

    /** Returns the errors since the last reset. */
    public List<Throwable> errors() {
        return List.copyOf(errors);
    }

    @Override
    public void close() {
        stopped = true;
        for (Worker worker : workers) {
            try {
                worker.join(JOIN_TIMEOUT.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private final class Worker extends Thread {
        private final int index;
        private final Operation operation;
        private final AtomicLong longest = new AtomicLong();
        private final AtomicLong answers = new AtomicLong();
        private volatile long answeredAt = System.nanoTime();

        Worker(int index, Operation operation) {
            super("application-" + index);
            this.index = index;
            this.operation = operation;
            setDaemon(true);
        }

        @Override
        public void run() {
            for (long number = 0; !stopped; number++) {
                try {
                    operation.run(index, number);
                    long now = System.nanoTime();
                    longest.accumulateAndGet(now - answeredAt, Math::max);
                    answeredAt = now;
                    answers.incrementAndGet();
                    // This sleep paces the load.
                    TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                } catch (InterruptedException e) {
                    return;
                } catch (Exception e) {
                    errors.add(e);
                }
            }
        }
    }
}

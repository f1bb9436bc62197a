package io.slotkeeper.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An application in the eyes of its users: threads that repeat an operation, and for how long one of them once had no answer. Waiting for
 * an answer counts as much as errors do. Thread-safe.
 */
public final class Gaps implements AutoCloseable {
    private static final Duration END = Duration.ofSeconds(30);

    private final List<Worker> workers = new ArrayList<>();
    private final ConcurrentLinkedQueue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Duration pause;
    private volatile boolean stopped;

    /** What the application does again and again. */
    public interface Operation {
        /**
         * Runs once and waits for the answer.
         *
         * @param thread 0 and on
         * @param number counts the operations of that thread from 0
         */
        void run(int thread, long number) throws Exception;
    }

    private Gaps(Duration pause) {
        this.pause = pause;
    }

    /**
     * Starts the threads.
     *
     * @param pause after each operation
     */
    public static Gaps start(int threads, Duration pause, Operation operation) {
        Gaps gaps = new Gaps(pause);
        for (int i = 0; i < threads; i++) {
            gaps.workers.add(gaps.new Worker(i, operation));
        }
        gaps.workers.forEach(Thread::start);
        return gaps;
    }

    /** Answers of all threads so far. */
    public long answers() {
        return workers.stream().mapToLong(worker -> worker.answers.get()).sum();
    }

    /** Forgets what was, and begins to watch anew. */
    public void reset() {
        errors.clear();
        workers.forEach(worker -> worker.longest.set(0));
    }

    /** The longest time between two answers to one thread since the last reset, one that lasts included. */
    public Duration longest() {
        long now = System.nanoTime();
        return Duration.ofNanos(workers.stream()
                .mapToLong(worker -> Math.max(worker.longest.get(), now - worker.answeredAt))
                .max()
                .orElse(0));
    }

    /** Whether every thread has had an answer after an instant of {@link System#nanoTime()}. */
    public boolean haveAllAnswersSince(long nanoTime) {
        return workers.stream().allMatch(worker -> worker.answeredAt - nanoTime > 0);
    }

    /** What the application got in place of an answer since the last reset. */
    public List<Throwable> errors() {
        return List.copyOf(errors);
    }

    @Override
    public void close() {
        stopped = true;
        for (Worker worker : workers) {
            try {
                worker.join(END.toMillis());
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
                    // The pace that was asked for.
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

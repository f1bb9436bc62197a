package io.slotkeeper.agent.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers a liveness check at the moment a process is killed. The last thread of a dying process frees the memory
 * before any socket is closed, but all other threads exit immediately. Of any two watched threads, at least one
 * therefore exits at once.
 *
 * <p>A thread exit is only a hint, because a thread may also end on its own. The alarm waits on a dedicated thread.
 */
final class ExitAlarm {
    private static final Logger LOG = LoggerFactory.getLogger(ExitAlarm.class);
    private static final int WATCHED_THREADS = 2;

    /**
     * The main thread may need to wait for a CPU before it can exit, so the check is repeated. The delay doubles from
     * this value up to the maximum.
     */
    private static final long MIN_BACKOFF_NANOS = 50_000;

    private static final long MAX_BACKOFF_NANOS = 60_000_000;

    private final long pid;
    private final BooleanSupplier deathCheck;
    private final Set<Long> alreadyWatched = new HashSet<>();
    private volatile Optional<ThreadExits> exits = Optional.empty();
    private volatile boolean cancelled;

    private ExitAlarm(long pid, BooleanSupplier deathCheck) {
        this.pid = pid;
        this.deathCheck = deathCheck;
    }

    /**
     * Watches a process until it is dead. If the system does not support this, the reason is logged.
     *
     * @param deathCheck returns whether the process is dead; runs on the alarm's thread and may block
     */
    static ExitAlarm start(long pid, BooleanSupplier deathCheck) {
        ExitAlarm alarm = new ExitAlarm(pid, deathCheck);
        Thread thread = new Thread(alarm::run, "exit-alarm-" + pid);
        thread.setDaemon(true);
        thread.start();
        return alarm;
    }

    /** Cancels the alarm. Its thread exits shortly afterwards. */
    void cancel() {
        cancelled = true;
        exits.ifPresent(ThreadExits::cancel);
    }

    private void run() {
        try (ThreadExits opened = ThreadExits.open()) {
            exits = Optional.of(opened);
            watch(opened);
            // Delay this thread's exit, which would take CPU time from the failover.
            LockSupport.parkNanos(MAX_BACKOFF_NANOS);
        } catch (NoSuchFileException e) {
            LOG.debug("Process {} exited before it could be watched", pid);
        } catch (IOException | UncheckedIOException e) {
            LOG.info(
                    "Immediate crash detection is unavailable for process {}; a crash will be detected through its connection or the next probe: {}",
                    pid,
                    e.getMessage());
        }
    }

    private void watch(ThreadExits opened) throws IOException {
        boolean dead = deathCheck.getAsBoolean();
        while (!dead && !cancelled) {
            List<Long> threads = nextThreads();
            if (threads.isEmpty()) {
                return;
            }
            opened.awaitAny(threads);
            dead = pollForDeath();
        }
    }

    private boolean pollForDeath() {
        for (long pause = MIN_BACKOFF_NANOS; pause <= MAX_BACKOFF_NANOS && !cancelled; pause *= 2) {
            if (deathCheck.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(pause);
        }
        return false;
    }

    /**
     * Returns the oldest threads, which a server keeps for its lifetime. Skips the main thread, whose exit is signaled
     * only with the last thread's. Never returns a thread twice, because a debugger keeps dead threads listed.
     */
    private List<Long> nextThreads() throws IOException {
        try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            List<Long> threads = tasks.map(
                            task -> Long.valueOf(task.getFileName().toString()))
                    .filter(thread -> thread != pid && !alreadyWatched.contains(thread))
                    .limit(WATCHED_THREADS)
                    .toList();
            alreadyWatched.addAll(threads);
            return threads;
        }
    }
}

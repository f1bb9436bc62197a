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
 * Has a process looked at in the moment in which it is killed. Its last thread frees the memory before any socket is closed, but all others exit at
 * once, so one of any two does. That is only a hint: a thread may also end by itself. Waits on a thread of its own.
 */
final class ExitAlarm {
    private static final Logger LOG = LoggerFactory.getLogger(ExitAlarm.class);
    private static final int WATCHED_THREADS = 2;

    /** The main thread may wait for a processor to die on: the pause between two looks doubles from the first to the last. */
    private static final long FIRST_PAUSE_NANOS = 50_000;

    private static final long LAST_PAUSE_NANOS = 60_000_000;

    private final long pid;
    private final BooleanSupplier look;
    private final Set<Long> spent = new HashSet<>();
    private volatile Optional<ThreadExits> exits = Optional.empty();
    private volatile boolean cancelled;

    private ExitAlarm(long pid, BooleanSupplier look) {
        this.pid = pid;
        this.look = look;
    }

    /**
     * Watches until the process is dead; where the system cannot, the log says why.
     *
     * @param look tells whether it is dead; on the alarm's thread, and may block
     */
    static ExitAlarm set(long pid, BooleanSupplier look) {
        ExitAlarm alarm = new ExitAlarm(pid, look);
        Thread thread = new Thread(alarm::run, "exit-alarm-" + pid);
        thread.setDaemon(true);
        thread.start();
        return alarm;
    }

    /** Its thread ends soon. */
    void cancel() {
        cancelled = true;
        exits.ifPresent(ThreadExits::cancel);
    }

    private void run() {
        try (ThreadExits opened = ThreadExits.open()) {
            exits = Optional.of(opened);
            watch(opened);
            // To end a thread takes a processor from the failover.
            LockSupport.parkNanos(LAST_PAUSE_NANOS);
        } catch (NoSuchFileException e) {
            LOG.debug("Process {} has ended before it was watched", pid);
        } catch (IOException | UncheckedIOException e) {
            LOG.info(
                    "A crash of process {} is noticed by its connection or the next probe, not at once: {}",
                    pid,
                    e.getMessage());
        }
    }

    private void watch(ThreadExits opened) throws IOException {
        boolean dead = look.getAsBoolean();
        while (!dead && !cancelled) {
            List<Long> threads = nextThreads();
            if (threads.isEmpty()) {
                return;
            }
            opened.awaitAny(threads);
            dead = diesSoon();
        }
    }

    private boolean diesSoon() {
        for (long pause = FIRST_PAUSE_NANOS; pause <= LAST_PAUSE_NANOS && !cancelled; pause *= 2) {
            if (look.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(pause);
        }
        return false;
    }

    /** The oldest, which a server keeps for life. Not the main thread, whose exit is told with the last; and none twice, for a debugger keeps dead ones. */
    private List<Long> nextThreads() throws IOException {
        try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            List<Long> threads = tasks.map(
                            task -> Long.valueOf(task.getFileName().toString()))
                    .filter(thread -> thread != pid && !spent.contains(thread))
                    .limit(WATCHED_THREADS)
                    .toList();
            spent.addAll(threads);
            return threads;
        }
    }
}

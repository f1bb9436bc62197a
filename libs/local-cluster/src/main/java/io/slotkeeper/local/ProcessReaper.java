package io.slotkeeper.local;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts child processes that do not outlive this JVM. Thread-safe.
 *
 * <p>On a normal exit, Ctrl-C or SIGTERM, a shutdown hook sends SIGTERM to the children, and SIGKILL after three
 * seconds. No child can be started after that.
 *
 * <p>If the JVM itself is killed, no hook runs. Where {@code setpriv --pdeathsig} exists (util-linux, Linux only), the
 * kernel then kills the children. It does so when the <em>thread</em> that started them exits (prctl(2)), so one thread
 * that lives as long as the JVM starts all children.
 *
 * <p>These children also get their own session (setsid). A Ctrl-C on the terminal then reaches only this JVM, which
 * controls the shutdown order. The JDK's spawn helper, setpriv and setsid (which is not a group leader here) all exec
 * in place, so the returned process has the program's own pid.
 */
public final class ProcessReaper {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessReaper.class);
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final Set<Process> CHILDREN = ConcurrentHashMap.newKeySet();
    private static final long PRE_SHUTDOWN_TIMEOUT_MILLIS = 10_000;
    private static final List<Runnable> PRE_SHUTDOWN_TASKS = new CopyOnWriteArrayList<>();
    private static final ExecutorService SPAWNER = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("slotkeeper-spawner").daemon().factory());
    private static final Optional<List<String>> PDEATHSIG_PREFIX = findPdeathsigPrefix();

    // Accessed only on the spawner thread.
    private static boolean closed;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(ProcessReaper::reapAll, "slotkeeper-reaper"));
    }

    private ProcessReaper() {}

    /**
     * Starts the builder's command as a child that dies with this JVM. Blocks only until the child has started.
     *
     * @throws IOException if the program cannot be run
     * @throws IllegalStateException if the JVM is shutting down
     */
    public static Process start(ProcessBuilder builder) throws IOException {
        PDEATHSIG_PREFIX.ifPresent(prefix -> {
            List<String> command = new ArrayList<>(prefix);
            command.addAll(builder.command());
            builder.command(command);
        });
        return onSpawner(() -> spawn(builder));
    }

    /**
     * Registers a task that runs at JVM exit, before any child is signalled. Shutdown hooks run in parallel, so a
     * component that must stop before the children registers here; an agent, for example, would treat their exit as a
     * crash. All tasks together get ten seconds, and then the children are stopped regardless.
     */
    public static void beforeReaping(Runnable task) {
        PRE_SHUTDOWN_TASKS.add(task);
    }

    /** Returns whether the children are killed even by {@code kill -9} of this JVM. */
    public static boolean coversKill9() {
        return PDEATHSIG_PREFIX.isPresent();
    }

    private static Process spawn(ProcessBuilder builder) throws IOException {
        if (closed) {
            throw new IllegalStateException("Cannot start a child process: this JVM is shutting down.");
        }
        CHILDREN.removeIf(child -> !child.isAlive());
        Process process = builder.start();
        CHILDREN.add(process);
        return process;
    }

    private static Process onSpawner(Callable<Process> task) throws IOException {
        try {
            return SPAWNER.submit(task).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new java.io.InterruptedIOException("interrupted while starting a child process");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        }
    }

    private static void reapAll() {
        try {
            SPAWNER.submit(() -> closed = true).get(1, TimeUnit.SECONDS);
            runPreShutdownTasks();
            CHILDREN.forEach(Process::destroy);
            awaitChildren(System.nanoTime() + GRACE_NANOS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // A spawn hangs while the JVM is exiting. There is no caller to report to, and the finally block kills the
            // children.
            LOG.debug("Killing child processes without a grace period", e);
        } finally {
            CHILDREN.forEach(Process::destroyForcibly);
        }
    }

    private static void runPreShutdownTasks() throws InterruptedException {
        Thread thread = new Thread(() -> PRE_SHUTDOWN_TASKS.forEach(Runnable::run), "slotkeeper-before-reaping");
        thread.setDaemon(true);
        thread.start();
        thread.join(PRE_SHUTDOWN_TIMEOUT_MILLIS);
    }

    private static void awaitChildren(long deadline) throws InterruptedException {
        for (Process child : List.copyOf(CHILDREN)) {
            child.waitFor(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
    }

    private static Optional<List<String>> findPdeathsigPrefix() {
        List<String> prefix = List.of("setpriv", "--pdeathsig", "KILL", "setsid");
        List<String> trial = new ArrayList<>(prefix);
        trial.add("true");
        try {
            Process process = new ProcessBuilder(trial)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(5, TimeUnit.SECONDS) && process.exitValue() == 0
                    ? Optional.of(prefix)
                    : Optional.empty();
        } catch (IOException e) {
            // setpriv is not installed, so only the shutdown hook stops the children.
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}

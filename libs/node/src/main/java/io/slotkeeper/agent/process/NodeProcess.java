package io.slotkeeper.agent.process;

import io.slotkeeper.agent.process.HangDetector.CpuTimes;
import io.slotkeeper.agent.process.HangDetector.CpuWaitTime;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's operating system process, which the agent can see only on the same machine and in the same PID namespace.
 *
 * <p>The process is looked up by the PID that the node reported. It is accepted only if it has a server's name and passes one of two
 * checks. Either its start time matches the reported uptime, and the node's port is in its title or, without a title, open in its
 * network namespace. Or it holds the listening socket. Both are needed: the uptime is wrong after the wall clock has been set, and
 * systemd's {@code PrivateUsers}, as in Debian's unit, hides the sockets of a process.
 *
 * <p>Runs on the agent's event loop and reads files on a worker thread, except in {@link #checkEvidence}.
 */
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final long UPTIME_TOLERANCE_SECONDS = 3;
    private static final long KILL_TIMEOUT_NANOS = 1_500_000_000L;
    private static final long SUSPEND_TIMEOUT_NANOS = 500_000_000L;
    private static final long POLL_MILLIS = 2;
    private static final Pattern TITLE_PORT = Pattern.compile(":[0-9]{2,5}\\b");
    private static final Path PROC = Path.of("/proc");
    private static final String SUSPEND_SCRIPT = """
            same() { [ "$(sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | cut -d' ' -f20)" = "$2" ]; }
            resume() { trap '' INT TERM HUP; same "$1" "$2" && kill -CONT "$1"; kill "$nap" 2>/dev/null; exit 0; }
            trap 'resume "$1" "$2"' INT TERM HUP
            same "$1" "$2" || exit 1
            sleep "$3" & nap=$!
            kill -STOP "$1" || { kill "$nap"; exit 1; }
            wait "$nap"
            resume "$1" "$2"
            """;

    private final Vertx vertx;

    /** Reads {@code /proc} and sends signals. The common workers read files, so a hung disk can occupy all of them. */
    private final WorkerExecutor procWorkers;

    private final HangDetector hangDetector;
    private final Consumer<LivenessCheck> onDeath;
    private Optional<ExitAlarm> alarm = Optional.empty();
    private boolean closed;
    private Optional<IdentifiedProcess> found = Optional.empty();
    private Future<?> lookup = Future.succeededFuture();
    private boolean sampling;

    /** A process that has been identified as the node's. */
    private record IdentifiedProcess(String runId, ProcessHandle handle, long startTicks, CpuWaitTime waiting) {}

    /**
     * The process details that a node reports.
     *
     * @param runId the random ID generated at startup
     * @param pid the PID in the node's own PID namespace
     * @param port the port on which the node listens
     * @param upSeconds the uptime
     */
    public record ProcessInfo(String runId, long pid, int port, long upSeconds) {}

    /**
     * The result of a liveness check on the process with the given run ID.
     *
     * @param nanos the {@link System#nanoTime()} just before the check
     */
    public record LivenessCheck(String runId, ProcessLiveness liveness, long nanos) {}

    /**
     * Creates an instance that has no process yet.
     *
     * @param onDeath called as soon as the process dies, on systems that support {@link ExitAlarm}
     */
    public NodeProcess(Vertx vertx, Duration hangAfter, Duration busyAfter, Consumer<LivenessCheck> onDeath) {
        this.onDeath = onDeath;
        this.vertx = vertx;
        this.procWorkers = vertx.createSharedWorkerExecutor("process-checks", 2);
        this.hangDetector = new HangDetector(hangAfter.toNanos(), busyAfter.toNanos());
    }

    /** Looks up the process that the node has reported, unless it is already known. */
    public void identify(ProcessInfo node) {
        if (found.filter(f -> f.runId.equals(node.runId())).isPresent()) {
            return;
        }
        found = Optional.empty();
        lookup = onWorker(() -> find(node))
                // Unlike a listener, this step has run by the time that the lookup counts as complete.
                .map(process -> {
                    found = process;
                    process.filter(seen -> !closed).ifPresent(this::setAlarm);
                    LOG.debug(
                            "The process of the node on port {} is {}",
                            node.port(),
                            process.isPresent() ? "visible to the agent" : "not visible to the agent");
                    return process;
                })
                .onFailure(e -> LOG.warn("The process of the node on port {} cannot be looked up", node.port(), e));
    }

    private void setAlarm(IdentifiedProcess process) {
        Context context = vertx.getOrCreateContext();
        alarm.ifPresent(ExitAlarm::cancel);
        alarm = Optional.of(ExitAlarm.start(process.handle.pid(), () -> notifyIfDead(process, context)));
    }

    private boolean notifyIfDead(IdentifiedProcess process, Context context) {
        long now = System.nanoTime();
        LivenessCheck check = new LivenessCheck(process.runId, livenessOf(process), now);
        boolean dead = check.liveness() != ProcessLiveness.RUNNING;
        if (dead) {
            context.runOnContext(turn -> onDeath.accept(check));
        }
        return dead;
    }

    /** Stops watching for the process's exit. */
    public void close() {
        closed = true;
        alarm.ifPresent(ExitAlarm::cancel);
    }

    private static Optional<IdentifiedProcess> find(ProcessInfo node) throws IOException {
        Optional<ProcessHandle> handle = node.pid() > 1 ? ProcessHandle.of(node.pid()) : Optional.empty();
        if (handle.isEmpty() || !Files.isReadable(PROC.resolve(node.pid() + "/stat"))) {
            return Optional.empty();
        }
        String name = read(node.pid(), "comm").strip().toLowerCase(Locale.ROOT);
        String command = read(node.pid(), "cmdline");
        boolean server = name.contains("redis") || name.contains("valkey");
        // With set-proc-title no, or a title template without the address, the command line names no port.
        boolean port = command.contains(":" + node.port())
                || (!TITLE_PORT.matcher(command).find() && hasListener(node));
        Optional<String> ownUser = ProcessHandle.current().info().user();
        boolean permitted = handle.get().info().user().equals(ownUser) || ownUser.equals(Optional.of("root"));
        if (!server || !permitted || !((port && matchesUptime(handle.get(), node)) || listens(node))) {
            return Optional.empty();
        }
        return ProcessStat.parse(read(node.pid(), "stat"))
                .map(stat -> new IdentifiedProcess(node.runId(), handle.get(), stat.startTicks(), new CpuWaitTime()));
    }

    private static boolean matchesUptime(ProcessHandle process, ProcessInfo node) {
        return process.info()
                .startInstant()
                .map(start -> (System.currentTimeMillis() - start.toEpochMilli()) / 1000)
                .filter(age -> Math.abs(age - node.upSeconds()) <= UPTIME_TOLERANCE_SECONDS)
                .isPresent();
    }

    private static boolean hasListener(ProcessInfo node) throws IOException {
        return !ListeningSockets.inNamespaceOf(PROC.resolve(Long.toString(node.pid())), node.port())
                .isEmpty();
    }

    private static boolean listens(ProcessInfo node) {
        try {
            return ListeningSockets.isListening(PROC.resolve(Long.toString(node.pid())), node.port());
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot determine whether process {} listens on port {}", node.pid(), node.port(), e);
            return false;
        }
    }

    private static String read(long pid, String file) throws IOException {
        return Files.readString(PROC.resolve(pid + "/" + file), StandardCharsets.ISO_8859_1);
    }

    /** Returns whether the agent can see the process and is permitted to kill it. */
    public boolean canKill() {
        return found.isPresent();
    }

    /** Like {@link #canKill()}, for the process with this run ID and once it has been looked up. Never fails. */
    public Future<Boolean> canKill(String runId) {
        return lookup.transform(done -> processOf(runId)).map(true).otherwise(false);
    }

    /** Samples the process's state. Called while a probe is unanswered. */
    public void sampleState() {
        if (sampling || found.isEmpty()) {
            return;
        }
        sampling = true;
        IdentifiedProcess process = found.get();
        cpuTimes(process.runId)
                .compose(times -> onWorker(() -> stat(process))
                        .otherwise(Optional.empty())
                        .onSuccess(stat -> hangDetector.sample(stat, times, System.nanoTime())))
                .onComplete(looked -> sampling = false);
    }

    /**
     * Checks the liveness of the process with the given run ID. Returns {@link ProcessLiveness#RUNNING} if it cannot be
     * determined. Never fails.
     */
    public Future<ProcessLiveness> checkLiveness(String runId) {
        return processOf(runId)
                .compose(process -> onWorker(() -> livenessOf(process)))
                .otherwise(ProcessLiveness.RUNNING);
    }

    /** Returns whether a signal or a debugger has stopped the process; false if that cannot be determined. Never fails. */
    public Future<Boolean> isStopped(String runId) {
        return processOf(runId)
                .compose(process -> onWorker(() -> stat(process)))
                .map(stat -> stat.filter(seen -> Character.toUpperCase(seen.state()) == 'T')
                        .isPresent())
                .otherwise(false);
    }

    private static ProcessLiveness livenessOf(IdentifiedProcess process) {
        try {
            return stat(process).map(ProcessStat::liveness).orElse(ProcessLiveness.EXITED);
        } catch (IOException e) {
            return e instanceof NoSuchFileException ? ProcessLiveness.EXITED : ProcessLiveness.RUNNING;
        }
    }

    private static Optional<ProcessStat> stat(IdentifiedProcess process) throws IOException {
        return ProcessStat.parse(read(process.handle.pid(), "stat"))
                .filter(stat -> stat.startTicks() == process.startTicks);
    }

    /** Returns the times of the process's main thread, which reads the commands, or {@link CpuTimes#UNKNOWN}. Never fails. */
    private Future<CpuTimes> cpuTimes(String runId) {
        return processOf(runId)
                .compose(process -> onWorker(() -> readSchedStat(process))
                        .map(sample -> new CpuTimes(sample.ranNanos(), process.waiting.update(sample))))
                .otherwise(CpuTimes.UNKNOWN);
    }

    private static CpuWaitTime.Sample readSchedStat(IdentifiedProcess process) throws IOException {
        boolean runnable = stat(process).filter(stat -> stat.state() == 'R').isPresent();
        return CpuWaitTime.Sample.parse(read(process.handle.pid(), "schedstat"), runnable, System.nanoTime());
    }

    /** Blocking work on the files of a process. */
    public interface Inspection<T> {
        T inspect(ProcessFiles files) throws IOException;
    }

    /** Runs the inspection on a worker thread, once the process has been looked up. Fails if the agent cannot see the process with the given run ID. */
    public <T> Future<T> inspect(String runId, Inspection<T> inspection) {
        return lookup.transform(done -> processOf(runId)).compose(process -> {
            long pid = process.handle.pid();
            return vertx.executeBlocking(
                    () -> inspection.inspect(new ProcessFiles(pid, PROC.resolve(Long.toString(pid)))), false);
        });
    }

    /**
     * Combines the state of the process with what its port shows. Reads one file in {@code /proc} on the calling thread,
     * because that takes less time than a switch to a worker, and a failover waits for the result.
     */
    public ProcessEvidence checkEvidence(Supplier<ProcessEvidence> port) {
        if (found.isEmpty()) {
            return port.get();
        }
        return switch (livenessOf(found.get())) {
            case RUNNING -> ProcessEvidence.ALIVE;
            // The port stays open until the process has exited, so no other can have it.
            case EXITING -> ProcessEvidence.EXITED;
            case EXITED -> {
                ProcessEvidence evidence = ProcessEvidence.EXITED.and(port.get());
                if (evidence == ProcessEvidence.ALIVE) {
                    // Another process has the port. Killing the one that has exited would not fence it.
                    found = Optional.empty();
                    hangDetector.reset();
                }
                yield evidence;
            }
        };
    }

    /** Returns how long the process has been frozen, in nanoseconds; 0 if it is not, or cannot be seen. */
    public long frozenNanos() {
        return hangDetector.frozenNanos(System.nanoTime());
    }

    /** Resets hang detection because the node has replied. */
    public void onReply() {
        hangDetector.reset();
    }

    /**
     * Classifies a node that has been silent for at least {@code hang-after}.
     *
     * @param inScript whether the server replies with {@code BUSY}
     * @param silenceAllowed whether the node was given a long command
     */
    public ProcessState classifySilence(long silentNanos, boolean inScript, boolean silenceAllowed) {
        return hangDetector.classify(silentNanos, inScript, silenceAllowed, System.nanoTime());
    }

    /**
     * Kills the process if it has the given run ID.
     *
     * @return a future that completes when the process is dead, and fails with a readable message if it cannot be
     *     killed or does not die in time
     */
    public Future<Void> kill(String runId) {
        return processOf(runId).compose(this::kill);
    }

    private Future<IdentifiedProcess> processOf(String runId) {
        return found.filter(f -> f.runId.equals(runId))
                .map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture(
                        "the agent cannot see the server process with that run ID, or is not permitted to signal"
                                + " it; stop or restart the server by other means"));
    }

    private Future<Void> kill(IdentifiedProcess target) {
        ProcessHandle handle = target.handle;
        LOG.warn("Killing process {} of the node", handle.pid());
        // Java compares the start time, so a process that has reused the PID is not killed.
        return onWorker(() -> stat(target).isPresent() && !handle.destroyForcibly() && handle.isAlive())
                .compose(denied -> denied
                        ? Future.failedFuture("the agent's user is not permitted to kill process " + handle.pid())
                        : awaitState(
                                target,
                                ProcessStat::isDead,
                                System.nanoTime() + KILL_TIMEOUT_NANOS,
                                "was sent SIGKILL but has not exited yet"));
    }

    /**
     * Suspends the process if it has the given run ID. The process resumes after the given time, even if this agent has
     * exited by then.
     *
     * @param time how long the process stays suspended
     * @return a future that completes when the process is suspended, and fails with a readable message otherwise
     */
    public Future<Void> suspend(String runId, Duration time) {
        return processOf(runId).compose(target -> {
            LOG.warn("Suspending process {} of the node for {} ms", target.handle.pid(), time.toMillis());
            return onWorker(() -> startSuspendScript(target.handle.pid(), target.startTicks, time))
                    .compose(begun -> awaitState(
                            target,
                            s -> s.state() == 'T',
                            System.nanoTime() + SUSPEND_TIMEOUT_NANOS,
                            "was not suspended in time"));
        });
    }

    /** Waits until the process reaches a state or exits. */
    private Future<Void> awaitState(
            IdentifiedProcess process, Predicate<ProcessStat> reached, long deadlineNanos, String timeoutMessage) {
        return onWorker(() -> stat(process).filter(reached.negate()).isEmpty())
                .otherwise(true)
                .compose(done -> {
                    if (done) {
                        return Future.succeededFuture();
                    }
                    return System.nanoTime() - deadlineNanos > 0
                            ? Future.failedFuture("process " + process.handle.pid() + " " + timeoutMessage)
                            : vertx.timer(POLL_MILLIS)
                                    .compose(tick -> awaitState(process, reached, deadlineNanos, timeoutMessage));
                });
    }

    /**
     * Suspends a process with SIGSTOP and resumes it with SIGCONT after a fixed time. A small shell script sends both
     * signals, so the process resumes even if the agent or the requester dies in the meantime.
     *
     * <p>The script checks the process's start time, so it never signals another process that has reused the PID. Needs
     * {@code sh}, {@code kill} and {@code /proc}.
     *
     * <p>Starts the script and returns as soon as the shell is running.
     */
    private static Process startSuspendScript(long pid, long startTicks, Duration time) throws IOException {
        String seconds = String.format(Locale.ROOT, "%.3f", time.toMillis() / 1000.0);
        return new ProcessBuilder(List.of(
                        "sh",
                        "-c",
                        SUSPEND_SCRIPT,
                        "slotkeeper-drill",
                        Long.toString(pid),
                        Long.toString(startTicks),
                        seconds))
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private <T> Future<T> onWorker(Callable<T> work) {
        return procWorkers.executeBlocking(work, false);
    }
}

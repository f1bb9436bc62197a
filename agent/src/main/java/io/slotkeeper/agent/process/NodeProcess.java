package io.slotkeeper.agent.process;

import io.slotkeeper.agent.AgentTiming;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's process, as far as this agent sees it: on the same machine and in the same pid namespace. It is looked up by the
 * pid that the node told, and believed only if its name is that of a server, and either its title has the node's port and
 * its start fits the up-time that the node told, or it listens on that port: the title can be switched off, and the up-time is wrong
 * once somebody has set the wall clock. All on the agent's event loop; files are read on a worker.
 */
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final long SLACK_SECONDS = 3;
    private static final long KILL_WITHIN_NANOS = 1_500_000_000L;
    private static final long STOP_WITHIN_NANOS = 500_000_000L;
    private static final long LOOK_AGAIN_MILLIS = 2;
    private static final Path PROC = Path.of("/proc");

    private final Vertx vertx;
    private final HangVerdict verdict;
    private final Consumer<Look> died;
    private Optional<ExitAlarm> alarm = Optional.empty();
    private boolean closed;
    private Optional<Found> found = Optional.empty();
    private boolean sampling;

    /** A process that was recognised. */
    private record Found(String runId, ProcessHandle handle, long startTicks, WaitingTime waiting) {}

    /**
     * What a node says of its process.
     *
     * @param runId drawn at its start
     * @param pid in its own pid namespace
     * @param port that it listens on
     * @param upSeconds for how long it has run
     */
    public record Introduction(String runId, long pid, int port, long upSeconds) {}

    /**
     * What the process of a run was found to be.
     *
     * @param nanos {@link System#nanoTime()} before it was looked at
     */
    public record Look(String runId, Life life, long nanos) {}

    /** @param died hears unasked that the process is dead, where the system tells of that ({@link ExitAlarm}) */
    public NodeProcess(Vertx vertx, AgentTiming timing, Consumer<Look> died) {
        this.died = died;
        this.vertx = vertx;
        this.verdict =
                new HangVerdict(timing.hangAfter().toNanos(), timing.busyAfter().toNanos());
    }

    /** The node has said who it is. */
    public void introduced(Introduction node) {
        if (found.filter(f -> f.runId.equals(node.runId())).isPresent()) {
            return;
        }
        found = Optional.empty();
        vertx.executeBlocking(() -> find(node), false)
                .onSuccess(process -> {
                    found = process;
                    process.filter(seen -> !closed).ifPresent(this::setAlarm);
                    LOG.debug(
                            "The process of the node on port {} is {}",
                            node.port(),
                            process.isPresent() ? "seen" : "not seen");
                })
                .onFailure(e -> LOG.warn("The process of the node on port {} cannot be looked up", node.port(), e));
    }

    private void setAlarm(Found process) {
        Context context = vertx.getOrCreateContext();
        alarm.ifPresent(ExitAlarm::cancel);
        alarm = Optional.of(ExitAlarm.set(process.handle.pid(), () -> tellIfDead(process, context)));
    }

    private boolean tellIfDead(Found process, Context context) {
        long now = System.nanoTime();
        Look look = new Look(process.runId, lifeOf(process), now);
        boolean dead = look.life() != Life.RUNNING;
        if (dead) {
            context.runOnContext(turn -> died.accept(look));
        }
        return dead;
    }

    /** Waits for no death any more. */
    public void close() {
        closed = true;
        alarm.ifPresent(ExitAlarm::cancel);
    }

    private static Optional<Found> find(Introduction node) throws IOException {
        Optional<ProcessHandle> handle = node.pid() > 1 ? ProcessHandle.of(node.pid()) : Optional.empty();
        if (handle.isEmpty() || !Files.isReadable(PROC.resolve(node.pid() + "/stat"))) {
            return Optional.empty();
        }
        String name = read(node.pid(), "comm").strip().toLowerCase(Locale.ROOT);
        String command = read(node.pid(), "cmdline");
        boolean server = name.contains("redis") || name.contains("valkey");
        boolean port = command.contains(":" + node.port());
        boolean mine = handle.get()
                        .info()
                        .user()
                        .equals(ProcessHandle.current().info().user())
                || ProcessHandle.current().info().user().filter("root"::equals).isPresent();
        if (!server || !mine || !((port && fits(handle.get(), node)) || listens(node))) {
            return Optional.empty();
        }
        return ProcessStat.parse(read(node.pid(), "stat"))
                .map(stat -> new Found(node.runId(), handle.get(), stat.startTicks(), new WaitingTime()));
    }

    private static boolean fits(ProcessHandle process, Introduction node) {
        return process.info()
                .startInstant()
                .map(start -> (System.currentTimeMillis() - start.toEpochMilli()) / 1000)
                .filter(age -> Math.abs(age - node.upSeconds()) <= SLACK_SECONDS)
                .isPresent();
    }

    private static boolean listens(Introduction node) {
        try {
            return ListeningSockets.has(PROC.resolve(Long.toString(node.pid())), node.port());
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Whether process {} listens on port {} cannot be seen", node.pid(), node.port(), e);
            return false;
        }
    }

    private static String read(long pid, String file) throws IOException {
        return Files.readString(PROC.resolve(pid + "/" + file), StandardCharsets.ISO_8859_1);
    }

    /** Whether the agent sees the process and may kill it. */
    public boolean canKill() {
        return found.isPresent();
    }

    /** The node leaves a probe unanswered: look what its process does. */
    public void watch() {
        if (sampling || found.isEmpty()) {
            return;
        }
        sampling = true;
        Found process = found.get();
        waitedNanos(process.runId)
                .compose(waited -> vertx.executeBlocking(() -> stat(process), false)
                        .otherwise(Optional.empty())
                        .onSuccess(stat -> verdict.sample(stat, waited, System.nanoTime())))
                .onComplete(looked -> sampling = false);
    }

    /** How far the process of a run is from its end; {@link Life#RUNNING} when nobody can tell. Never fails. */
    public Future<Life> life(String runId) {
        return of(runId)
                .compose(process -> vertx.executeBlocking(() -> lifeOf(process), false))
                .otherwise(Life.RUNNING);
    }

    private static Life lifeOf(Found process) {
        try {
            return stat(process).map(ProcessStat::life).orElse(Life.ENDED);
        } catch (IOException e) {
            return e instanceof NoSuchFileException ? Life.ENDED : Life.RUNNING;
        }
    }

    private static Optional<ProcessStat> stat(Found process) throws IOException {
        return ProcessStat.parse(read(process.handle.pid(), "stat"))
                .filter(stat -> stat.startTicks() == process.startTicks);
    }

    /**
     * For how long the process has waited for a processor since its start: its main thread, which reads the commands.
     *
     * @return nanoseconds; 0 when nobody can tell. Never fails
     */
    public Future<Long> waitedNanos(String runId) {
        return of(runId)
                .compose(process ->
                        vertx.executeBlocking(() -> schedule(process), false).map(process.waiting::update))
                .otherwise(0L);
    }

    private static WaitingTime.Sample schedule(Found process) throws IOException {
        boolean runnable = stat(process).filter(stat -> stat.state() == 'R').isPresent();
        return WaitingTime.Sample.parse(read(process.handle.pid(), "schedstat"), runnable, System.nanoTime());
    }

    /** Blocking work on the files of a process. */
    public interface Inspection<T> {
        T of(ProcessFiles files) throws IOException;
    }

    /** Runs it on a worker. Fails if the agent does not see the process of that run. */
    public <T> Future<T> inspect(String runId, Inspection<T> inspection) {
        return of(runId).compose(process -> {
            long pid = process.handle.pid();
            return vertx.executeBlocking(
                    () -> inspection.of(new ProcessFiles(pid, PROC.resolve(Long.toString(pid)))), false);
        });
    }

    /** The node answers. */
    public void answered() {
        verdict.forget();
    }

    /**
     * What to call a node that has been silent for at least {@code hang-after}.
     *
     * @param excused it was given long work
     */
    public ProcessState judge(long silentNanos, boolean excused) {
        return verdict.judge(silentNanos, excused, System.nanoTime());
    }

    /**
     * Kills the process, if it is the one that is meant.
     *
     * @return done when it is dead; fails with a sentence when it cannot be killed, or does not die in time
     */
    public Future<Void> kill(String runId) {
        return of(runId).compose(this::kill);
    }

    private Future<Found> of(String runId) {
        return found.filter(f -> f.runId.equals(runId))
                .map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture("the agent does not see the process of that run, or may not signal"
                        + " it; it must be stopped or restarted by other means"));
    }

    private Future<Void> kill(Found target) {
        ProcessHandle handle = target.handle;
        LOG.warn("Killing process {} of the node", handle.pid());
        // Java compares the start time, so that a pid that was given away again is not hit.
        return vertx.executeBlocking(
                        () -> {
                            if (stat(target).isPresent() && !handle.destroyForcibly() && handle.isAlive()) {
                                throw new IOException(
                                        "process " + handle.pid() + " may not be killed by this agent's user");
                            }
                            return null;
                        },
                        false)
                .compose(sent -> until(
                        target,
                        ProcessStat::isDead,
                        System.nanoTime() + KILL_WITHIN_NANOS,
                        "was killed and is not dead yet"));
    }

    /**
     * Stops the process, if it is the one that is meant. It goes on after the time even when this agent is gone by then.
     *
     * @param time how long it stays stopped
     * @return done when it is stopped; fails with a sentence when it cannot be
     */
    public Future<Void> stop(String runId, Duration time) {
        return of(runId).compose(target -> {
            LOG.warn("Stopping process {} of the node for {} ms", target.handle.pid(), time.toMillis());
            return vertx.executeBlocking(
                            () -> {
                                BoundedStop.begin(target.handle.pid(), target.startTicks, time);
                                return null;
                            },
                            false)
                    .compose(begun -> until(
                            target,
                            s -> s.state() == 'T',
                            System.nanoTime() + STOP_WITHIN_NANOS,
                            "was to be stopped and is not"));
        });
    }

    /** Waits for a state, or for the end of the process. */
    private Future<Void> until(Found process, Predicate<ProcessStat> reached, long untilNanos, String late) {
        return vertx.executeBlocking(
                        () -> stat(process).filter(reached.negate()).isEmpty(), false)
                .otherwise(true)
                .compose(there -> {
                    if (there) {
                        return Future.succeededFuture();
                    }
                    return System.nanoTime() - untilNanos > 0
                            ? Future.failedFuture("process " + process.handle.pid() + " " + late)
                            : vertx.timer(LOOK_AGAIN_MILLIS).compose(tick -> until(process, reached, untilNanos, late));
                });
    }
}

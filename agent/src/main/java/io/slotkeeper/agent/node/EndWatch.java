package io.slotkeeper.agent.node;

import io.slotkeeper.agent.process.Life;
import io.slotkeeper.agent.process.NodeProcess.Look;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Detects the death of a node whose connection is still open. The kernel closes the connection only after it has freed
 * the node's memory, and a forked save process keeps it open even longer. Works only if the agent can see the process.
 * Runs on the agent's event loop.
 */
final class EndWatch {
    /** A healthy node almost always replies within this time. */
    private static final long LOOK_AFTER_MILLIS = 10;
    /**
     * How long a liveness check stays valid. A new process may have started since the check, but it rejects writes for
     * its first 2 s, and the leader trusts a report for 1.5 s.
     */
    private static final long VALID_NANOS = 400_000_000;

    private final Vertx vertx;
    private final Function<String, Future<Life>> lifeOfRun;
    private final Consumer<Life> found;
    private Optional<String> runId = Optional.empty();
    private OptionalLong endingNanos = OptionalLong.empty();

    /**
     * Creates a watch that has no process yet.
     *
     * @param lifeOfRun checks the process with the given run ID
     * @param found called when the connected process is exiting or has exited
     */
    EndWatch(Vertx vertx, Function<String, Future<Life>> lifeOfRun, Consumer<Life> found) {
        this.vertx = vertx;
        this.lifeOfRun = lifeOfRun;
        this.found = found;
    }

    /** Records the run ID of the connected process. */
    void greeted(String run) {
        runId = Optional.of(run);
    }

    /** Records that the connection is closed. An exit that was already observed stays valid. */
    void disconnected() {
        runId = Optional.empty();
    }

    /** Records that another process has replied at the address. */
    void connected() {
        endingNanos = OptionalLong.empty();
    }

    /** Checks the process unless the reply arrives soon. */
    void expect(Future<?> answer) {
        long timer = vertx.setTimer(LOOK_AFTER_MILLIS, unanswered -> look(System.nanoTime()));
        answer.onComplete(done -> vertx.cancelTimer(timer));
    }

    /** Checks whether the process is still running. */
    void look(long now) {
        runId.ifPresent(run -> lifeOfRun.apply(run).onSuccess(life -> seen(new Look(run, life, now))));
    }

    /** Handles the result of a liveness check. */
    void seen(Look look) {
        if (look.life() != Life.RUNNING && runId.equals(Optional.of(look.runId()))) {
            endingNanos = look.life() == Life.ENDING ? OptionalLong.of(look.nanos()) : OptionalLong.empty();
            found.accept(look.life());
        }
    }

    /** Returns whether a recent check found the address held by a process that will never execute another command. */
    boolean isEnding(long now) {
        return endingNanos.isPresent() && nanosSinceLook(now) < VALID_NANOS;
    }

    /** Returns the nanoseconds since the process was last seen exiting; 0 if it was not. */
    long nanosSinceLook(long now) {
        return now - endingNanos.orElse(now);
    }
}

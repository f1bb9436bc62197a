package io.slotkeeper.agent.node;

import io.slotkeeper.agent.process.NodeProcess.LivenessCheck;
import io.slotkeeper.agent.process.ProcessLiveness;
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
final class ProcessExitWatch {
    /** A healthy node almost always replies within this time. */
    private static final long CHECK_AFTER_MILLIS = 10;
    /**
     * How long a liveness check stays valid. A new process may have started since the check, but it rejects writes for
     * its first 2 s, and the leader trusts a report for 1.5 s.
     */
    private static final long VALID_NANOS = 400_000_000;

    private final Vertx vertx;
    private final Function<String, Future<ProcessLiveness>> livenessOfRun;
    private final Consumer<ProcessLiveness> onExit;
    private Optional<String> runId = Optional.empty();
    private OptionalLong exitingSeenNanos = OptionalLong.empty();

    /**
     * Creates a watch that has no process yet.
     *
     * @param livenessOfRun checks the process with the given run ID
     * @param onExit called when the connected process is exiting or has exited
     */
    ProcessExitWatch(
            Vertx vertx, Function<String, Future<ProcessLiveness>> livenessOfRun, Consumer<ProcessLiveness> onExit) {
        this.vertx = vertx;
        this.livenessOfRun = livenessOfRun;
        this.onExit = onExit;
    }

    /** Records the run ID of the connected process. */
    void onIdentified(String run) {
        runId = Optional.of(run);
    }

    /** Records that the connection is closed. An exit that was already observed stays valid. */
    void onDisconnected() {
        runId = Optional.empty();
    }

    /** Records that another process has replied at the address. */
    void onConnected() {
        exitingSeenNanos = OptionalLong.empty();
    }

    /** Checks the process unless the reply arrives soon. */
    void checkUnlessAnswered(Future<?> answer) {
        long timer = vertx.setTimer(CHECK_AFTER_MILLIS, unanswered -> checkProcess(System.nanoTime()));
        answer.onComplete(done -> vertx.cancelTimer(timer));
    }

    /** Checks whether the process is still running. */
    void checkProcess(long now) {
        runId.ifPresent(run ->
                livenessOfRun.apply(run).onSuccess(liveness -> onCheckResult(new LivenessCheck(run, liveness, now))));
    }

    /** Handles the result of a liveness check. */
    void onCheckResult(LivenessCheck result) {
        if (result.liveness() != ProcessLiveness.RUNNING && runId.equals(Optional.of(result.runId()))) {
            exitingSeenNanos = result.liveness() == ProcessLiveness.EXITING
                    ? OptionalLong.of(result.nanos())
                    : OptionalLong.empty();
            onExit.accept(result.liveness());
        }
    }

    /** Returns whether a recent check found the address held by a process that will never execute another command. */
    boolean isExiting(long now) {
        return exitingSeenNanos.isPresent() && now - exitingSeenNanos.getAsLong() < VALID_NANOS;
    }
}

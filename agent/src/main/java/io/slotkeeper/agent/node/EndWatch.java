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
 * Notices the death of a node whose connection stays open: the kernel closes it only when it has freed the node's memory, and a child
 * that saves keeps it open after that. Needs a process that the agent sees. All on the agent's event loop.
 */
final class EndWatch {
    /** A node that works has nearly always answered by then. */
    private static final long LOOK_AFTER_MILLIS = 10;
    /**
     * For so long a look counts. Another process may have begun since, which refuses writes for 2 s, and the leader believes a report
     * for 1.5 s.
     */
    private static final long VALID_NANOS = 400_000_000;

    private final Vertx vertx;
    private final Function<String, Future<Life>> lifeOfRun;
    private final Consumer<Life> found;
    private Optional<String> runId = Optional.empty();
    private OptionalLong endingNanos = OptionalLong.empty();

    /**
     * Knows no process yet.
     *
     * @param lifeOfRun looks at the process with a run id
     * @param found hears that the process at the other end of the connection is ending, or has ended
     */
    EndWatch(Vertx vertx, Function<String, Future<Life>> lifeOfRun, Consumer<Life> found) {
        this.vertx = vertx;
        this.lifeOfRun = lifeOfRun;
        this.found = found;
    }

    /** The process at the other end has said who it is. */
    void greeted(String run) {
        runId = Optional.of(run);
    }

    /** The connection is no more; a death that was seen counts on. */
    void disconnected() {
        runId = Optional.empty();
    }

    /** Another process has answered at the address. */
    void connected() {
        endingNanos = OptionalLong.empty();
    }

    /** Looks at the process unless the answer comes soon. */
    void expect(Future<?> answer) {
        long timer = vertx.setTimer(LOOK_AFTER_MILLIS, unanswered -> look(System.nanoTime()));
        answer.onComplete(done -> vertx.cancelTimer(timer));
    }

    /** Looks at the process. */
    void look(long now) {
        runId.ifPresent(run -> lifeOfRun.apply(run).onSuccess(life -> seen(new Look(run, life, now))));
    }

    /** Somebody has looked at a process. */
    void seen(Look look) {
        if (look.life() != Life.RUNNING && runId.equals(Optional.of(look.runId()))) {
            endingNanos = look.life() == Life.ENDING ? OptionalLong.of(look.nanos()) : OptionalLong.empty();
            found.accept(look.life());
        }
    }

    /** Whether the address has just been held by a process that will carry out no command any more. */
    boolean isEnding(long now) {
        return endingNanos.isPresent() && nanosSinceLook(now) < VALID_NANOS;
    }

    /** Since the process was last seen ending; 0 when it was not. */
    long nanosSinceLook(long now) {
        return now - endingNanos.orElse(now);
    }
}

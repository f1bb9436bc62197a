package io.slotkeeper.agent.copy;

import io.slotkeeper.core.migrate.CopyFlowControl;
import io.vertx.core.Vertx;

/** Pauses a {@link SlotCopy} for as long as its flow control demands. Runs on the agent's event loop. */
final class CopyBackoff {
    private final Vertx vertx;
    private final CopyFlowControl flowControl;
    private final Runnable resume;
    private boolean backingOff;

    CopyBackoff(Vertx vertx, CopyFlowControl flowControl, Runnable resume) {
        this.vertx = vertx;
        this.flowControl = flowControl;
        this.resume = resume;
    }

    /**
     * Returns whether the copy is backing off in favour of the nodes' clients. Starts a backoff if one is due; a timer
     * then resumes the copy.
     */
    boolean check() {
        long millis = flowControl.backoffNanos(System.nanoTime()) / 1_000_000;
        if (millis > 0 && !backingOff) {
            backingOff = true;
            vertx.setTimer(millis, over -> {
                backingOff = false;
                resume.run();
            });
        }
        return backingOff;
    }
}

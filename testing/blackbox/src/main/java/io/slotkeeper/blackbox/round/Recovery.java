package io.slotkeeper.blackbox.round;

import io.slotkeeper.blackbox.history.Event.Settled;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Wait;
import java.util.Optional;

/** Waits for a healed installation to become healthy, and records how that ended. */
final class Recovery {
    private static final long TIMEOUT_MILLIS = 75_000;
    /** How long a shard may wait with all processes back before the operator acts on its status. */
    private static final long FORCE_AFTER_MILLIS = 10_000;

    private static final long POLL_MILLIS = 500;
    private static final long RECENT_MILLIS = 1_000;

    private final Recorder recorder;
    private final Health health;
    private final Operator operator;

    Recovery(Recorder recorder, Health health, Operator operator) {
        this.recorder = recorder;
        this.health = health;
        this.operator = operator;
    }

    void await() {
        long started = recorder.now();
        long stuckSince = started;
        Optional<String> problem;
        do {
            Wait.millis(POLL_MILLIS);
            long since = Math.max(started, recorder.now() - RECENT_MILLIS);
            History history = recorder.history();
            if (history.servedBetween(since, Long.MAX_VALUE)) {
                stuckSince = recorder.now();
                operator.replaceLostNodes();
                problem = health.problem();
                continue;
            }
            problem = Optional.of("no write is served"
                    + health.problem().map(cause -> "; " + cause).orElse(""));
            if (health.processProblem().isPresent()) {
                stuckSince = recorder.now();
            } else if (recorder.now() - stuckSince > FORCE_AFTER_MILLIS) {
                operator.forceWhereAsked(history.tags().stream()
                        .filter(tag -> history.served(tag).noneMatch(write -> write.at() >= since))
                        .toList());
                stuckSince = recorder.now();
            }
        } while (problem.isPresent() && recorder.now() - started < TIMEOUT_MILLIS);
        recorder.add(new Settled(recorder.now(), problem.orElse("")));
    }
}

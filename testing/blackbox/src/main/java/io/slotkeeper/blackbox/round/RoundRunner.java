package io.slotkeeper.blackbox.round;

import io.slotkeeper.blackbox.check.Availability;
import io.slotkeeper.blackbox.check.Readiness;
import io.slotkeeper.blackbox.client.Auditor;
import io.slotkeeper.blackbox.client.Workload;
import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Settled;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.nemesis.Nemesis;
import io.slotkeeper.blackbox.plan.Round;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs one round on a healthy installation:
 *
 * <ol>
 *   <li>The clients start. In a storm, the operator takes the step once, and all writes are read back.
 *   <li>The nemesis injects the faults, in a storm while the step runs again.
 *   <li>The faults last until all clients are served, or until the checkers have seen enough of the outage.
 *   <li>The nemesis heals, the installation recovers, and all writes are read back.
 * </ol>
 */
public final class RoundRunner {
    private static final long FORMATION_MILLIS = 240_000;
    /** With the clients' own start, this outlasts the 3 s for which the previous round's {@code acks} may be used. */
    private static final long WARM_UP_MILLIS = 2_500;
    /** Long enough for a hung server to be replaced, and for the old and the new primary to meet. */
    private static final long MIN_HOLD_MILLIS = 5_000;
    /** An outage may begin a few seconds after its fault, and must then outlast the grace time. */
    private static final long MAX_HOLD_MILLIS = Readiness.GRACE_MILLIS + 4_000;

    private static final long RECENT_MILLIS = 1_000;

    private final Installation installation;
    private final Health health;

    public RoundRunner(Installation installation) {
        this.installation = installation;
        this.health = new Health(installation);
    }

    /** Runs the round. The recorder has its events even if this throws. */
    public void run(Round round, Recorder recorder) {
        installation.onRestart(recorder::note);
        Auditor auditor;
        try (Workload workload = new Workload(installation, recorder, round.number())) {
            auditor = new Auditor(recorder, workload.maps(), installation.login());
            Operator operator = new Operator(installation, recorder, workload.maps());
            Recovery recovery = new Recovery(recorder, health, operator);
            Wait.millis(WARM_UP_MILLIS);
            round.step().ifPresent(step -> {
                operator.take(step, 3);
                recovery.await();
                audit(auditor, recorder);
            });

            Nemesis nemesis = new Nemesis(installation, recorder, workload.maps());
            CompletableFuture<Void> step = CompletableFuture.runAsync(
                    () -> round.step().ifPresent(it -> operator.take(it, 1)),
                    job -> new Thread(job, "operator").start());
            round.injections().forEach(nemesis::inject);
            hold(recorder);
            nemesis.heal();
            recovery.await();
            if (!step.isDone()) {
                step.join();
                recovery.await();
            }
            step.join();
            audit(auditor, recorder);
        }
        auditor.deleteKeys();
    }

    /** Waits for a new installation to form, or for a used one to calm down. */
    public void awaitHealthy() {
        if (!Wait.until(FORMATION_MILLIS, this::isHealthyAfterPause)) {
            throw new IllegalStateException("the installation is not healthy before the round: "
                    + health.problem().orElse("it is unsteady"));
        }
    }

    private boolean isHealthyAfterPause() {
        boolean healthy = health.problem().isEmpty();
        Wait.millis(healthy ? 0 : RECENT_MILLIS);
        return healthy;
    }

    private static void hold(Recorder recorder) {
        long limit = Availability.mustTolerate(recorder.history()) ? Availability.FAILOVER_MILLIS : MAX_HOLD_MILLIS;
        Wait.millis(MIN_HOLD_MILLIS);
        Wait.until(limit - MIN_HOLD_MILLIS, () -> allServed(recorder.history(), recorder.now() - RECENT_MILLIS));
    }

    private static boolean allServed(History history, long since) {
        Map<String, Boolean> sentinelClients = history.all(Write.class)
                .filter(write -> write.client() == Client.SENTINEL)
                .collect(Collectors.toMap(
                        Write::name,
                        write -> write.at() >= since && write.outcome() != Outcome.UNKNOWN,
                        Boolean::logicalOr));
        return history.servedBetween(since, Long.MAX_VALUE) && !sentinelClients.containsValue(false);
    }

    private static void audit(Auditor auditor, Recorder recorder) {
        if (!auditor.audit()) {
            recorder.add(new Settled(recorder.now(), "the keys cannot be read back"));
        }
    }
}

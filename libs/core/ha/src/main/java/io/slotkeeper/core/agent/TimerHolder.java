package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.protocol.TimerTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Holds a lease timer on the primary of this agent's node. The server pauses its own writes when the timer expires, so an expired timer is
 * proof for a failover, whatever has happened to the primary's agent. An instance belongs to one agent process.
 *
 * <pre>
 * event                                     action
 * half of the timer has passed              arm a new timer, and another every sixth until one is confirmed
 * the server confirms a timer               cancel the older ones; double the length if the last one had run out
 * the server answers, and refuses           cancel all timers; there is no proof until one is confirmed again
 * the server is silent                      keep the last confirmed timer, which expires
 * the leader lets the timer expire          stop renewing it
 * </pre>
 *
 * <p>The primary's agent ends the pause only with a peer lease from every holder. A holder grants none while its timer may have expired,
 * so the timer that it relies on always expires after the pause was ended ({@code testing/model/timers.pml}).
 */
public final class TimerHolder {
    private static final long MAX_LENGTHENED_MILLIS = 8000;
    private static final long HOLD_MILLIS = 10_000;
    private static final long MAX_HOLD_MILLIS = 120_000;

    /** The interval between attempts while no timer is running. */
    private static final long RETRY_MILLIS = 200;

    private static final long MIN_ATTEMPT_TIMEOUT_MILLIS = 1000;
    private static final long PROBLEM_AFTER_MILLIS = 5000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Reported in place of the target, so that the leader sends it again if the failover is aborted. */
    private static final String EXPIRING = "expiring";

    private final TimerConnections connections;
    private final AgentClock clock;
    private final Runnable onChange;
    private final HoldTime hold = new HoldTime(HOLD_MILLIS, MAX_HOLD_MILLIS);
    private final List<Attempt> pending = new ArrayList<>();
    private Optional<TimerTarget> target = Optional.empty();
    private Optional<Attempt> armed = Optional.empty();

    /** The guard of the command that lets the timer expire. Only a command of a later epoch undoes that. */
    private Optional<Guard> expiry = Optional.empty();

    private boolean ticking;
    private long millis;
    private long steadySinceNanos;
    private long attemptedNanos;
    private long unarmedSinceNanos;

    /** Since when no attempt has been able to connect. */
    private OptionalLong unconnectedSinceNanos = OptionalLong.empty();

    private String refusal = "";
    private TimerStatus status = new TimerStatus("", "", 0, 0, false, false, "");

    /** @param onChange called when the {@link #status} has changed */
    TimerHolder(TimerConnections connections, AgentClock clock, Runnable onChange) {
        this.connections = connections;
        this.clock = clock;
        this.onChange = onChange;
    }

    public TimerStatus status() {
        return status;
    }

    /** Executes {@link AgentCommand.HoldTimer}, and returns whether it has succeeded. */
    public boolean hold(Optional<TimerTarget> next, Guard guard) {
        if (expiry.filter(last -> last.shard().equals(guard.shard()) && last.epoch() >= guard.epoch())
                .isPresent()) {
            return false;
        }
        retarget(next);
        return !mayHaveExpired();
    }

    void stop() {
        retarget(Optional.empty());
    }

    private void retarget(Optional<TimerTarget> next) {
        if (!next.map(TimerTarget::runId).equals(target.map(TimerTarget::runId))) {
            if (expiry.isPresent()) {
                // A stalled server could still receive the cancellation before it runs the timer.
                armed = Optional.empty();
            }
            cancelAll();
            refusal = "";
        }
        boolean changed = !next.equals(target);
        target = next;
        expiry = Optional.empty();
        if (changed && next.isPresent()) {
            millis = Math.max(millis, next.get().millis());
            renew();
        }
        startTicking();
    }

    /** Executes {@link AgentCommand.ExpireTimer}, and reports whether the process has paused its writes. */
    public void expire(String runId, Guard guard, Consumer<Boolean> onResult) {
        if (!status.isHeldOn(runId)) {
            onResult.accept(false);
            return;
        }
        Attempt timer = armed.orElseThrow();
        expiry = Optional.of(guard);
        cancelPending();
        publish();
        awaitExpiry(timer, onResult);
    }

    private void awaitExpiry(Attempt timer, Consumer<Boolean> onResult) {
        boolean current = expiry.isPresent() && armed.equals(Optional.of(timer));
        if (current && timer.millisToExpiry() > 0) {
            clock.after(timer.millisToExpiry(), () -> awaitExpiry(timer, onResult));
        } else {
            onResult.accept(current);
        }
    }

    /** Returns whether the agent must refuse a peer lease to this process. */
    boolean objectsTo(String runId) {
        return expiry.isPresent() || (status.isHeldOn(runId) && mayHaveExpired());
    }

    /** Records a peer lease. A timer on an earlier process of the primary proves nothing about this one. */
    void onPeerLease(String runId) {
        if (armed.isPresent() && !status.isHeldOn(runId)) {
            cancelAll();
            publish();
        }
    }

    private boolean mayHaveExpired() {
        return armed.filter(timer -> !timer.isRunning()).isPresent();
    }

    private long nextLength() {
        return Math.max(millis, connections.minMillis());
    }

    private void startTicking() {
        if (ticking) {
            publish();
        } else {
            tick();
        }
    }

    private void tick() {
        ticking = target.isPresent();
        if (ticking) {
            long length = nextLength();
            if (expiry.isEmpty() && isRenewalDue()) {
                renew();
            }
            long toRenewal = armed.map(Attempt::millisToRenewal).orElse(0L);
            long interval = toRenewal > 0
                    ? Math.min(toRenewal, Math.max(length / 4, RETRY_MILLIS))
                    : Math.min(length / 6, RETRY_MILLIS);
            long toTimeout = armed.map(Attempt::millisToTimeout).orElse(0L);
            clock.after(toTimeout > 0 ? Math.min(toTimeout, interval) : interval, this::tick);
        }
        publish();
    }

    private boolean isRenewalDue() {
        if (armed.isEmpty() || armed.get().millisToExpiry() <= 0) {
            // A stalled server keeps every connection in its listen backlog.
            boolean waiting = !pending.isEmpty() && unconnectedSinceNanos.isEmpty();
            return millisSince(attemptedNanos) >= (waiting ? MIN_ATTEMPT_TIMEOUT_MILLIS : RETRY_MILLIS);
        }
        return armed.get().ended || armed.get().millisToRenewal() <= 0;
    }

    private void renew() {
        long length = nextLength();
        while (!pending.isEmpty()
                && millisSince(pending.get(0).sentNanos) >= Math.max(length, MIN_ATTEMPT_TIMEOUT_MILLIS)) {
            pending.remove(0).timer.cancel();
        }
        attemptedNanos = clock.nanos();
        unconnectedSinceNanos = OptionalLong.of(unconnectedSinceNanos.orElse(attemptedNanos));
        Attempt attempt = new Attempt(attemptedNanos, length);
        pending.add(attempt);
        attempt.timer = connections.arm(target.orElseThrow(), length, armed.isEmpty() || mayHaveExpired(), attempt);
    }

    private void onConfirmed(Attempt attempt) {
        adaptLength();
        List<Attempt> superseded = pending.subList(0, pending.indexOf(attempt) + 1);
        superseded.stream().filter(older -> !older.equals(attempt)).forEach(older -> older.timer.cancel());
        superseded.clear();
        armed.ifPresent(older -> older.timer.cancel());
        armed = Optional.of(attempt);
        refusal = "";
        if (pending.isEmpty() && !attempt.isRunning()) {
            renew();
        }
        publish();
    }

    /** Several late confirmations can arrive together, so only the first doubles the length. */
    private void adaptLength() {
        long now = clock.nanos();
        long configured = target.orElseThrow().millis();
        if (armed.isEmpty()) {
            steadySinceNanos = now;
        } else if (millisSince(armed.get().sentNanos) >= armed.get().length && armed.get().length >= millis) {
            millis = Math.max(millis, Math.min(2 * armed.get().length, MAX_LENGTHENED_MILLIS));
            hold.onDisturbed(now);
            steadySinceNanos = now;
        } else if (millis > configured && hold.hasPassed(steadySinceNanos, now)) {
            millis = Math.max(configured, millis / 2);
            hold.onReduced(now);
            steadySinceNanos = now;
        }
    }

    private void cancelPending() {
        pending.forEach(attempt -> attempt.timer.cancel());
        pending.clear();
    }

    private void cancelAll() {
        cancelPending();
        if (armed.isPresent() || target.isEmpty()) {
            unarmedSinceNanos = clock.nanos();
        }
        armed.ifPresent(timer -> timer.timer.cancel());
        armed = Optional.empty();
        unconnectedSinceNanos = OptionalLong.empty();
    }

    private void publish() {
        boolean failing =
                target.isPresent() && armed.isEmpty() && millisSince(unarmedSinceNanos) >= PROBLEM_AFTER_MILLIS;
        TimerStatus next = new TimerStatus(
                expiry.isPresent() ? EXPIRING : target.map(TimerTarget::id).orElse(""),
                armed.flatMap(timer -> target).map(TimerTarget::runId).orElse(""),
                armed.map(timer -> timer.length).orElse(0L),
                armed.map(timer -> timer.expiryMillis).orElse(0L),
                armed.filter(timer -> timer.millisToTimeout() <= 0).isPresent(),
                armed.isPresent()
                        && unconnectedSinceNanos.isPresent()
                        && millisSince(unconnectedSinceNanos.getAsLong()) >= armed.get().length / 4,
                failing ? refusal : "");
        if (!next.equals(status)) {
            status = next;
            onChange.run();
        }
    }

    private long millisSince(long nanos) {
        return (clock.nanos() - nanos) / NANOS_PER_MILLI;
    }

    /** One timer. The server started it at some time between the attempt and its confirmation. */
    private final class Attempt implements TimerConnections.Listener {
        private final long sentNanos;
        private final long length;
        private TimerConnections.Timer timer;
        private long confirmedNanos;
        private long expiryMillis;
        private boolean ended;

        Attempt(long sentNanos, long length) {
            this.sentNanos = sentNanos;
            this.length = length;
        }

        boolean isRunning() {
            return !ended && millisSince(sentNanos) < length;
        }

        long millisToRenewal() {
            return length / 2 - millisSince(sentNanos);
        }

        long millisToTimeout() {
            return length - millisSince(confirmedNanos);
        }

        /** An idle server notices the timeout up to one tick later. */
        long millisToExpiry() {
            return expiryMillis - millisSince(confirmedNanos);
        }

        @Override
        public void onConnected() {
            unconnectedSinceNanos = OptionalLong.empty();
        }

        @Override
        public void onArmed(long tickMillis) {
            confirmedNanos = clock.nanos();
            expiryMillis = LeaseTiming.defaults().withDriftMargin(length) + tickMillis;
            onConfirmed(this);
        }

        @Override
        public void onRefused(String reason) {
            if (expiry.isEmpty() && (pending.contains(this) || armed.equals(Optional.of(this)))) {
                cancelAll();
                refusal = reason;
                publish();
            }
        }

        @Override
        public void onEnded() {
            ended = true;
        }
    }

    /**
     * How long conditions must be good before a protective measure, such as a longer lease, is reduced. The time starts
     * short, so that a single disturbance has no lasting effect. It grows each time a reduction proves premature, which
     * prevents flapping. This class reads no clock.
     */
    private static final class HoldTime {
        private static final int GROWTH_FACTOR = 4;

        /** A disturbance that follows a reduction after more than this time is unrelated to the previous one. */
        private static final long UNRELATED_AFTER_NANOS = 300_000_000_000L;

        private final long initialMillis;
        private final long maxMillis;
        private long millis;
        private boolean reduced;
        private long reducedNanos;

        HoldTime(long initialMillis, long maxMillis) {
            this.initialMillis = initialMillis;
            this.maxMillis = maxMillis;
            this.millis = initialMillis;
        }

        /** Returns whether conditions that have been good since the given time allow a reduction now. */
        boolean hasPassed(long goodSinceNanos, long now) {
            return now - goodSinceNanos >= millis * 1_000_000;
        }

        void onReduced(long now) {
            reduced = true;
            reducedNanos = now;
        }

        /** Records that the measure had to be increased. */
        void onDisturbed(long now) {
            if (reduced) {
                boolean premature = now - reducedNanos <= UNRELATED_AFTER_NANOS;
                millis = premature ? Math.min(maxMillis, GROWTH_FACTOR * millis) : initialMillis;
                reduced = false;
            }
        }
    }
}

package io.slotkeeper.core.agent;

import io.slotkeeper.core.detect.ProcessEvidence;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Derives the state of a server's process from the agent's probes and connection attempts, and from what the host shows.
 *
 * <pre>
 * event                                                    process state
 * there is no connection                                   see {@link Disconnection}
 * the process is exiting, or is saving its RDB before exit GONE
 * a probe is answered                                      UP, or LOADING if the server replies with -LOADING
 * a probe or handshake is unanswered for hang-after        SILENT, BUSY or HUNG, as the host classifies it
 * all probes get -BUSY for hang-after                      SILENT, BUSY or HUNG, as the host classifies it
 * </pre>
 */
public final class ProcessTracker {
    /** A connection that is silent for this many times {@code hang-after} may have been dropped. */
    private static final int REPLACE_AFTER_HANGS = 15;
    /** An agent that misses this many heartbeats counts as having been stalled. */
    private static final int STALL_HEARTBEATS = 5;

    /** What the operating system shows about the server's process. */
    public interface Host {
        /** Returns whether the address is held by a process that will never execute another command. */
        boolean isExiting(long now);

        /** Checks the process and its port while the agent has no connection. */
        ProcessEvidence checkEvidence(ConnectFailure lastFailure);

        /**
         * Classifies a process that has been silent for at least {@code hang-after}.
         *
         * @param inScript whether the server replies with {@code BUSY}
         */
        ProcessState classifySilence(long silentNanos, boolean inScript, long now);

        /** Returns for how long a hung process has provably not run. */
        long frozenNanos();
    }

    private final Host host;
    private final long hangAfterNanos;
    private final SilenceTracker silence;
    /** The send times of the unanswered probes, oldest first. */
    private final Deque<Long> pendingProbes = new ArrayDeque<>();

    private ProcessState answered = ProcessState.UNKNOWN;
    private Optional<Disconnection> disconnection = Optional.empty();
    /** Since when the process has been gone without interruption, by either kind of evidence. */
    private OptionalLong goneSinceNanos = OptionalLong.empty();

    private long lastProbeSentNanos;

    public ProcessTracker(Host host, long heartbeatNanos, long hangAfterNanos, long now) {
        this.host = host;
        this.hangAfterNanos = hangAfterNanos;
        this.silence = new SilenceTracker(STALL_HEARTBEATS * heartbeatNanos, now);
    }

    /** Records that the first connection attempt begins. */
    public void start(long now) {
        disconnection = Optional.of(new Disconnection(now));
    }

    /** Must be called at every heartbeat interval. */
    public void onTick(long now) {
        silence.markRunning(now);
        checkEvidence(now);
    }

    public void onConnected() {
        silence.onSilenceEnded();
        answered = ProcessState.UNKNOWN;
        disconnection = Optional.empty();
        goneSinceNanos = OptionalLong.empty();
    }

    public void onDisconnected(long now) {
        silence.clearBusy();
        answered = ProcessState.UNKNOWN;
        disconnection = Optional.of(new Disconnection(now));
        checkEvidence(now);
    }

    public void onConnectFailed(ConnectFailure failure, long now) {
        disconnection.orElseThrow().onConnectFailed(failure);
        checkEvidence(now);
    }

    /** Asks the host about the process if there is no connection. */
    public void checkEvidence(long now) {
        disconnection.ifPresent(current -> {
            current.onEvidence(host.checkEvidence(current.lastFailure()), now);
            if (current.status() != Disconnection.Status.SILENT) {
                silence.onSilenceEnded();
            }
        });
        goneSinceNanos = isGone(now) ? OptionalLong.of(goneSinceNanos.orElse(now)) : OptionalLong.empty();
    }

    public void onProbeSent(long now) {
        pendingProbes.addLast(now);
    }

    /** Records that the oldest pending probe was answered, or has failed with its connection. */
    public void onProbeEnded() {
        lastProbeSentNanos = pendingProbes.removeFirst();
    }

    /**
     * Records the answer to the probe that has just ended.
     *
     * @param busy whether the server has replied with {@code BUSY}
     */
    public void onAnswer(ProcessState process, boolean busy) {
        answered = process;
        if (busy) {
            silence.onBusyReply(lastProbeSentNanos);
        } else {
            silence.clearBusy();
        }
    }

    /** Returns whether the caller must replace the connection, on which a probe has been pending for too long. */
    public boolean tryDropConnection(long now) {
        boolean drop =
                !silence.isBusy() && !host.isExiting(now) && silentNanos(now) > REPLACE_AFTER_HANGS * hangAfterNanos;
        if (drop) {
            silence.onConnectionDropped(pendingProbes.getFirst());
        }
        return drop;
    }

    public boolean isConnected() {
        return disconnection.isEmpty();
    }

    public boolean isProbePending() {
        return !pendingProbes.isEmpty();
    }

    /** Returns whether there is evidence that the process will never execute another command. */
    public boolean isGone(long now) {
        return host.isExiting(now) || isDisconnected(Disconnection.Status.GONE);
    }

    /** Returns the process state, together with what the server last reported. */
    public NodeState state(NodeProblem problem, Optional<ReportedNodeState> reported, long now) {
        long silent = silentNanos(now);
        ProcessState process;
        long downNanos = 0;
        ContactLoss loss = ContactLoss.NONE;
        if (isGone(now)) {
            process = ProcessState.GONE;
            downNanos = Math.max(1000, now - goneSinceNanos.orElse(now));
        } else if (isDisconnected(Disconnection.Status.REFUSING)) {
            process = ProcessState.UNKNOWN;
            loss = ContactLoss.REFUSED;
        } else {
            process = silent >= hangAfterNanos ? host.classifySilence(silent, silence.isBusy(), now) : answered;
            downNanos = process == ProcessState.HUNG ? host.frozenNanos() : 0;
            // Report the loss early, so that the probes of other hosts are in when the node counts as silent.
            loss = silent >= hangAfterNanos / 2 && !silence.isBusy() ? ContactLoss.NO_REPLY : ContactLoss.NONE;
        }
        return new NodeState(process, downNanos / 1000, silent / 1000, problem, reported, loss);
    }

    /** Returns for how long the agent has been waiting for a reply. */
    public long silentNanos(long now) {
        if (isDisconnected(Disconnection.Status.GONE) || isDisconnected(Disconnection.Status.REJECTING)) {
            return 0;
        }
        long since = silence.silentSince(disconnection
                .map(Disconnection::sinceNanos)
                .orElseGet(() -> pendingProbes.isEmpty() ? 0 : pendingProbes.getFirst()));
        return since == 0 ? 0 : silence.measureNanos(since, now);
    }

    private boolean isDisconnected(Disconnection.Status status) {
        return disconnection.isPresent() && disconnection.get().status() == status;
    }

    /**
     * Measures how long a reply has been outstanding. Time before the agent's last stall is not counted, because the agent
     * could not have read a reply during the stall. An agent stalls when its process or host is suspended or its event loop
     * is blocked. Reads no clock.
     */
    static final class SilenceTracker {
        private final long stallNanos;
        private long lastNanos;
        private long runningSinceNanos;
        /** The send time of the probe that was pending on a connection that has since been dropped. */
        private OptionalLong abandonedNanos = OptionalLong.empty();
        /** The send time of the first probe in the current series of {@code BUSY} replies. */
        private OptionalLong busySinceNanos = OptionalLong.empty();

        /**
         * Creates a tracker.
         *
         * @param stallNanos the gap between two calls that counts as a stall; must exceed the probe interval
         * @param now the current time, as in all other methods
         */
        SilenceTracker(long stallNanos, long now) {
            this.stallNanos = stallNanos;
            this.lastNanos = now;
            this.runningSinceNanos = now;
        }

        /** Records that the agent is running. Must be called for each probe. */
        void markRunning(long now) {
            if (now - lastNanos >= stallNanos) {
                runningSinceNanos = now;
            }
            lastNanos = now;
        }

        /**
         * Records that the connection was dropped with a probe pending. The silence continues, or a spinning node would
         * count as newly busy on each connection.
         */
        void onConnectionDropped(long sentNanos) {
            abandonedNanos = OptionalLong.of(sentNanos);
        }

        /** Records that the node has replied on a new connection or is down. */
        void onSilenceEnded() {
            abandonedNanos = OptionalLong.empty();
        }

        /** Records a {@code BUSY} reply. Such a reply counts as silence, because the script may never end. */
        void onBusyReply(long sentNanos) {
            busySinceNanos = OptionalLong.of(busySinceNanos.orElse(sentNanos));
        }

        /** Records that the node has sent a reply other than {@code BUSY}, or that its connection broke. */
        void clearBusy() {
            busySinceNanos = OptionalLong.empty();
        }

        boolean isBusy() {
            return busySinceNanos.isPresent();
        }

        /**
         * Returns the send time of the oldest probe that got {@code BUSY} or was pending on a dropped connection; otherwise
         * the given time.
         */
        long silentSince(long sentNanos) {
            return busySinceNanos.orElse(abandonedNanos.orElse(sentNanos));
        }

        /** Returns the nanoseconds of silence since the given send time, at least 0. */
        long measureNanos(long sentNanos, long now) {
            markRunning(now);
            return Math.max(0, now - (sentNanos - runningSinceNanos > 0 ? sentNanos : runningSinceNanos));
        }
    }

    /**
     * A period in which the agent has no connection to its server, and what is known about the server meanwhile. Reads no
     * clock and does no I/O.
     *
     * <pre>
     * evidence  last connection attempt    the server is
     * EXITED    any                        GONE
     * any       answered with an error     REJECTING: it is running, or another program has its address
     * NONE      refused                    REFUSING: only other hosts can tell whether it is running
     * otherwise                            SILENT, like a server that does not answer on an open connection
     * </pre>
     */
    static final class Disconnection {
        enum Status {
            GONE,
            REJECTING,
            REFUSING,
            SILENT
        }

        private ProcessEvidence evidence = ProcessEvidence.NONE;
        private ConnectFailure lastFailure = ConnectFailure.OTHER;
        private Status status = Status.SILENT;
        private long sinceNanos;

        Disconnection(long now) {
            this.sinceNanos = now;
        }

        void onConnectFailed(ConnectFailure failure) {
            lastFailure = failure;
        }

        /** Updates the status, after a failed attempt and periodically. */
        void onEvidence(ProcessEvidence latest, long now) {
            evidence = latest;
            Status next = classify();
            if (next != status) {
                status = next;
                sinceNanos = now;
            }
        }

        private Status classify() {
            if (evidence == ProcessEvidence.EXITED) {
                return Status.GONE;
            }
            return switch (lastFailure) {
                case PUT_OFF, GARBAGE -> Status.REJECTING;
                case REFUSED, NO_SOCKET -> evidence == ProcessEvidence.NONE ? Status.REFUSING : Status.SILENT;
                case NO_ANSWER, OTHER -> Status.SILENT;
            };
        }

        Status status() {
            return status;
        }

        /** Returns since when the status has applied. */
        long sinceNanos() {
            return sinceNanos;
        }

        ConnectFailure lastFailure() {
            return lastFailure;
        }
    }
}

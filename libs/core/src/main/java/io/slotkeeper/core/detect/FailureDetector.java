package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Stores the latest node report of every agent, and detects agents that have stopped sending heartbeats. This state is
 * never replicated; each coordinator has its own. An instance belongs to one control loop and is not thread-safe.
 *
 * <p>If two processes use the same agent name, the first process keeps the name as long as it sends heartbeats. The new
 * process takes over the name after the first has been silent for {@link #TAKE_OVER_AFTER_MILLIS}, which allows an
 * agent to restart. If the first process keeps sending heartbeats, the new process is an {@link Verdict#IMPOSTOR}.
 *
 * <p>A heartbeat that the first process sent before it exited can arrive late, and must not count as proof of life.
 * Otherwise the new process would be dismissed, and the node would be left without an agent.
 */
public final class FailureDetector {
    /**
     * How long an agent process must be silent before a new process takes over its name. Allows for two missed
     * heartbeats.
     */
    static final long TAKE_OVER_AFTER_MILLIS = 700;

    /** The longest delay of a heartbeat that is not mistaken for proof that its sender is still alive. */
    static final long MAX_DELAY_MILLIS = 1000;

    private final DetectionSettings settings;
    private final Map<String, AgentSession> sessions = new LinkedHashMap<>();
    private final Map<String, Contender> contenders = new TreeMap<>();
    private final Map<String, ShortLease> shortLeases = new HashMap<>();
    /** Returns the factor by which an agent's silence timeout is multiplied. */
    private ToLongFunction<String> silenceFactor = agent -> 1;

    /**
     * A second process that uses an agent's name.
     *
     * @param provenFromNanos a time on the first process's clock; any report sent after it was certainly sent after the
     *     second process appeared
     * @param incumbentAlive whether the first process has sent such a report
     */
    private record Contender(String instance, long provenFromNanos, boolean incumbentAlive) {
        static Contender against(AgentSession incumbent, String instance, Moment now) {
            long sinceNanos = now.nanos() - incumbent.receivedNanos() + MAX_DELAY_MILLIS * 1_000_000;
            return new Contender(instance, incumbent.report().sentNanos() + sinceNanos, false);
        }

        Contender afterIncumbentReport(AgentReport report) {
            boolean alive = incumbentAlive || report.sentNanos() - provenFromNanos > 0;
            return new Contender(instance, provenFromNanos, alive);
        }
    }

    /** A short lease that this coordinator has granted for the heartbeat that arrived at the given time. */
    private record ShortLease(LeaseTiming timing, long heartbeatNanos) {}

    /** The detector's verdict on a report. */
    public enum Verdict {
        /** The report is the latest one of its agent. */
        ACCEPTED,
        /** The report is outdated, or its process must wait until the agent name is free. */
        IGNORED,
        /** Another live process has the same agent name, so the sender must be dismissed. */
        IMPOSTOR
    }

    public FailureDetector(DetectionSettings settings) {
        this.settings = settings;
    }

    /** Processes a report and returns the verdict on it. */
    public Verdict onReport(AgentReport report, Moment now) {
        String name = report.identity().name();
        AgentSession known = sessions.get(name);
        if (known == null || known.isSameAgentProcess(report)) {
            if (known != null && known.report().sequence() >= report.sequence()) {
                return Verdict.IGNORED;
            }
            if (!contenders.isEmpty()) {
                contenders.computeIfPresent(name, (n, c) -> c.afterIncumbentReport(report));
            }
            sessions.put(name, session(known, report, now));
            return Verdict.ACCEPTED;
        }
        return contend(name, known, report, now);
    }

    private static AgentSession session(AgentSession before, AgentReport report, Moment now) {
        return before == null
                ? new AgentSession(report, now.nanos(), now.nanos(), false)
                : before.withReport(report, now.nanos());
    }

    private Verdict contend(String name, AgentSession incumbent, AgentReport report, Moment now) {
        String instance = report.identity().instance();
        Contender contender = contenders.get(name);
        if (contender == null || !contender.instance.equals(instance)) {
            contender = Contender.against(incumbent, instance, now);
            contenders.put(name, contender);
        }
        if (incumbent.departed() || now.millisSince(incumbent.receivedNanos()) > TAKE_OVER_AFTER_MILLIS) {
            contenders.remove(name);
            sessions.put(name, session(incumbent, report, now));
            return Verdict.ACCEPTED;
        }
        sessions.put(name, incumbent.asContested());
        return contender.incumbentAlive ? Verdict.IMPOSTOR : Verdict.IGNORED;
    }

    /**
     * Sets the factor by which each agent's silence timeout is multiplied, replacing the previous factors. Heartbeats
     * arrive late on hosts that are short of CPU.
     */
    public void setSilenceFactors(ToLongFunction<String> factorByAgent) {
        silenceFactor = factorByAgent;
    }

    /** Records a lease for the session's heartbeat. An agent counts as lost when its short lease has run out. */
    public void onLeaseGranted(AgentSession session, LeaseTiming timing) {
        String agent = session.report().identity().name();
        if (timing.isShort()) {
            shortLeases.put(agent, new ShortLease(timing, session.receivedNanos()));
        } else {
            shortLeases.remove(agent);
        }
    }

    /** Returns the short lease from this coordinator that the agent held when its latest heartbeat arrived, if any. */
    public Optional<LeaseTiming> shortLeaseOf(AgentSession session) {
        return Optional.ofNullable(shortLeases.get(session.report().identity().name()))
                .filter(lease -> session.receivedNanos() - lease.heartbeatNanos < lease.timing.leaseNanos())
                .map(ShortLease::timing);
    }

    /** Records that Hazelcast has seen the agent process leave. The agent's next report, if any, clears this state. */
    public void onDeparted(String agent) {
        sessions.computeIfPresent(agent, (name, session) -> session.asDeparted());
    }

    /** Returns the agent's latest session, however old it is. */
    public Optional<AgentSession> session(String agent) {
        return Optional.ofNullable(sessions.get(agent));
    }

    /** Returns all sessions, in the order of the agents' first heartbeats. */
    public Collection<AgentSession> sessions() {
        return sessions.values();
    }

    /** Returns whether the agent has sent a heartbeat within its silence timeout, and has not left since. */
    public boolean isAlive(String agent, Moment now) {
        AgentSession session = sessions.get(agent);
        if (session == null || session.departed()) {
            return false;
        }
        long silentMillis = now.millisSince(session.receivedNanos());
        if (!shortLeases.isEmpty() && hasShortLeaseRunOut(session, silentMillis)) {
            return false;
        }
        return silentMillis <= settings.silenceAfterMillis()
                || silentMillis <= settings.silenceAfterMillis() * silenceFactor.applyAsLong(agent);
    }

    /** Returns whether the agent has been silent for the configured timeout, although a longer one may apply to it. */
    public boolean isOverdue(String agent, Moment now) {
        AgentSession session = sessions.get(agent);
        return session != null && now.millisSince(session.receivedNanos()) > settings.silenceAfterMillis();
    }

    private boolean hasShortLeaseRunOut(AgentSession session, long silentMillis) {
        return shortLeaseOf(session)
                .filter(lease -> silentMillis > lease.leaseMillis() + lease.fenceWithinMillis())
                .isPresent();
    }

    /**
     * Returns whether an agent counts as lost: it has stopped sending heartbeats, or has sent none within the grace
     * period of a new leader.
     *
     * @param leaderSinceNanos when this coordinator became the leader
     */
    public boolean isLost(String agent, long leaderSinceNanos, Moment now) {
        if (sessions.containsKey(agent)) {
            return !isAlive(agent, now);
        }
        return now.millisSince(leaderSinceNanos) > settings.graceMillis();
    }

    /** Removes an agent that is no longer part of the cluster. */
    public void forget(String agent) {
        sessions.remove(agent);
        shortLeases.remove(agent);
        contenders.remove(agent);
    }
}

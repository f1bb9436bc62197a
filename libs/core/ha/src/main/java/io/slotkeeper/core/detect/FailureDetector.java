package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    private static final long QUIET_ALLOWANCE_MILLIS = HeartbeatPacer.MAX_QUIET_MILLIS - Heartbeat.MAX_INTERVAL_MILLIS;

    private final DetectionSettings settings;
    private final Map<String, AgentSession> sessions = new LinkedHashMap<>();
    private final Map<String, Contender> contenders = new TreeMap<>();
    private final Map<String, Suspicion> suspicions = new HashMap<>();
    private final Map<String, Member> members = new HashMap<>();
    private final Map<String, Member> quietAgents = new HashMap<>();

    /** A process that runs many agents. */
    private static final class Member {
        private long heardNanos;
    }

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

    /** An agent has been asked for a sign of life, and counts as lost if it gives none within the time. */
    private record Suspicion(long sinceNanos, long millis) {}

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
            suspicions.remove(name);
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
        if (incumbent.departed() || silentMillis(incumbent, now) > TAKE_OVER_AFTER_MILLIS) {
            contenders.remove(name);
            suspicions.remove(name);
            sessions.put(name, session(incumbent, report, now));
            return Verdict.ACCEPTED;
        }
        sessions.put(name, incumbent.asContested());
        return contender.incumbentAlive ? Verdict.IMPOSTOR : Verdict.IGNORED;
    }

    /** Records the member of an agent whose heartbeat has been accepted, and whether the agent is quiet. */
    public void onCondition(NodeCondition condition, Moment now) {
        Member member = condition.isQuiet()
                ? members.computeIfAbsent(condition.member(), _ -> new Member())
                : members.get(condition.member());
        if (member != null) {
            member.heardNanos = now.nanos();
        }
        quietAgents.compute(condition.agent(), (_, _) -> condition.isQuiet() ? member : null);
    }

    public boolean isQuiet(String agent) {
        return quietAgents.containsKey(agent);
    }

    /** Returns for how long an agent has given no sign of life. Its member's heartbeats count for a quiet agent until its own is due. */
    public long silentMillis(AgentSession session, Moment now) {
        long own = now.millisSince(session.receivedNanos());
        Member member = quietAgents.isEmpty()
                ? null
                : quietAgents.get(session.report().identity().name());
        return member == null
                ? own
                : Math.max(own - QUIET_ALLOWANCE_MILLIS, Math.min(own, now.millisSince(member.heardNanos)));
    }

    /** Shortens the silence timeout of an agent whose host has stopped answering another host, until the agent's next report. */
    public void suspect(String agent, long millis, Moment now) {
        suspicions.putIfAbsent(agent, new Suspicion(now.nanos(), millis));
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
        Suspicion suspicion = suspicions.isEmpty() ? null : suspicions.get(agent);
        return silentMillis(session, now) <= settings.silenceAfterMillis()
                && (suspicion == null || now.millisSince(suspicion.sinceNanos) < suspicion.millis);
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
        quietAgents.remove(agent);
        suspicions.remove(agent);
        contenders.remove(agent);
    }
}

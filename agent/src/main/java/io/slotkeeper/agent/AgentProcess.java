package io.slotkeeper.agent;

import io.slotkeeper.agent.process.CpuContention;
import io.slotkeeper.bus.connection.Pace;
import io.slotkeeper.core.agent.HostBudget;
import java.util.Optional;

/** What the agents of one process share. Thread-safe. */
public final class AgentProcess {
    /** Agents whose turns coincide send their heartbeats in one packet. */
    private static final long TURN_MILLIS = 50;

    private final Optional<String> member;
    private final HostBudget budget = new HostBudget();
    private final CpuContention contention = new CpuContention();
    private long turns;

    /** @param member the name of the process's Hazelcast member; empty if the member is named after the agent */
    public AgentProcess(Optional<String> member) {
        this.member = member;
    }

    Optional<String> member() {
        return member;
    }

    /** Sets the number of servers, including those whose agents have not started yet. */
    public synchronized void setServers(int count) {
        budget.setServers(count);
    }

    /** Returns the pace for another agent. */
    synchronized Pace nextPace() {
        return new Pace(turns++ * TURN_MILLIS, this::slowdown);
    }

    private synchronized int slowdown() {
        return budget.slowdown();
    }

    synchronized boolean isCrowded() {
        return budget.isCrowded();
    }

    synchronized void onHeartbeatSent() {
        budget.onHeartbeatSent(System.nanoTime());
    }

    synchronized long quietMillis(String agent) {
        return budget.quietMillis(agent, System.nanoTime());
    }

    synchronized void onOffset(String agent, long offset) {
        budget.onOffset(agent, offset, System.nanoTime());
    }

    synchronized void remove(String agent) {
        budget.remove(agent);
    }

    /** Returns the length of the shortest lease timer that an agent can renew reliably. */
    synchronized long minTimerMillis(String agent) {
        return Math.max(budget.minMillis(agent), contention.minTimerMillis(System.nanoTime()));
    }
}

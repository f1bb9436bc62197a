package io.slotkeeper.agent;

import io.slotkeeper.agent.process.CpuContention;
import io.slotkeeper.core.agent.TimerBudget;
import java.util.Optional;

/** What the agents of one process share. Thread-safe. */
public final class AgentProcess {
    private final Optional<String> member;
    private final TimerBudget budget = new TimerBudget();
    private final CpuContention contention = new CpuContention();

    /** @param member the name of the process's Hazelcast member; empty if the member is named after the agent */
    public AgentProcess(Optional<String> member) {
        this.member = member;
    }

    Optional<String> member() {
        return member;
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

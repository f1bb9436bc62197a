package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.AgentClock;
import io.slotkeeper.simulation.machine.FakeProcess;

/** The clock and the timers of one simulated agent process. */
final class FakeAgentClock implements AgentClock {
    private final FakeProcess process;
    private long lastWakeUpId;

    FakeAgentClock(FakeProcess process) {
        this.process = process;
    }

    @Override
    public long nanos() {
        return process.clockNanos();
    }

    @Override
    public void after(long millis, Runnable action) {
        process.after(millis * 1000, action);
    }

    @Override
    public void wakeAt(long nanos, Runnable action) {
        long wakeUpId = ++lastWakeUpId;
        process.at(process.simulationNanosAt(nanos), () -> {
            if (wakeUpId == lastWakeUpId) {
                action.run();
            }
        });
    }
}

package io.slotkeeper.agent;

import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.detect.ObservationSpan;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.GuardStatus;
import java.util.function.Supplier;

/** Builds node reports with increasing sequence numbers. Runs on the agent's event loop. */
public final class Reporter {
    private final Supplier<AgentIdentity> identity;
    private final Supplier<NodeState> node;
    private final Supplier<GuardStatus> guardStatus;
    private final ObservationSpan observed = new ObservationSpan();
    private long sequence;

    Reporter(Supplier<AgentIdentity> identity, Supplier<NodeState> node, Supplier<GuardStatus> guardStatus) {
        this.identity = identity;
        this.node = node;
        this.guardStatus = guardStatus;
    }

    /** Returns a report of the current state. */
    public AgentReport report() {
        NodeState state = node.get();
        long now = System.nanoTime();
        long observedMicros = observed.onReport(now);
        return new AgentReport(
                identity.get(),
                ++sequence,
                now,
                state.process(),
                Math.min(state.downMicros(), observedMicros),
                Math.min(state.silentMicros(), observedMicros),
                state.problem(),
                guardStatus.get(),
                state.nodeState());
    }
}

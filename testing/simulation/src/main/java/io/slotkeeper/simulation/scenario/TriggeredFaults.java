package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.simulation.cluster.FaultTriggers;
import io.slotkeeper.simulation.cluster.FaultTriggers.Event;

/** Faults that follow right after an event; see {@link FaultTriggers}. */
final class TriggeredFaults {
    private static final int SOON_MILLIS = 300;
    /** The maximum delay after a promotion. Gossip about a promotion arrives after 10 ms. */
    private static final int AT_ONCE_MICROS = 20_000;

    private static final long MIN_RESTART_MILLIS = 10;
    /** How long the primary is isolated; longer than a lease. */
    private static final long CUT_OFF_MILLIS = 1500;

    private static final long MIN_FREEZE_MILLIS = 100;
    private static final long MAX_FREEZE_MILLIS = 900;

    private TriggeredFaults() {}

    /**
     * Restarts the next agent that grants a peer lease, so that it forgets the lease. Also isolates the primary, so
     * that it cannot ask again.
     */
    static String restartAfterPeerLease(Storm storm, Fault fault) {
        storm.onEvent(Event.PROMISE, fault.second() % SOON_MILLIS * 1000L, agent -> {
            if (!agent.isRunning() || agent.node().role == NodeRole.PRIMARY) {
                return "";
            }
            agent.stop();
            agent.restartAfter(MIN_RESTART_MILLIS + fault.durationMillis() % SOON_MILLIS);
            Fault longer = fault.withDuration(CUT_OFF_MILLIS);
            return "the agent " + agent.name() + " restarts after granting a peer lease"
                    + agent.node()
                            .primary
                            .flatMap(storm.cluster()::agentOf)
                            .map(primary -> "; " + NetworkFaults.isolate(storm, primary.name(), longer))
                            .orElse("");
        });
        return "the next agent that grants a peer lease will restart";
    }

    /**
     * Stalls replication after the next write pause, so that the candidate of a switchover catches up late or never.
     */
    static String freezeReplicasAfterPause(Storm storm, Fault fault) {
        long millis = MIN_FREEZE_MILLIS + fault.second() % MAX_FREEZE_MILLIS;
        storm.onEvent(Event.PAUSE, 0, agent -> {
            storm.cluster().agents().stream()
                    .filter(other -> other.node().follows(agent.node()))
                    .forEach(other -> NodeFaults.freeze(storm, other, fault.withDuration(millis)));
            return "the replicas of " + agent.name() + " receive no replication stream";
        });
        return "replication from the next node whose writes are paused will stall";
    }

    /** Isolates the next promoted node before all other nodes have received its claim. */
    static String isolateAfterPromotion(Storm storm, Fault fault) {
        storm.onEvent(
                Event.PROMOTION,
                fault.second() % AT_ONCE_MICROS,
                agent -> NetworkFaults.isolate(storm, agent.name(), fault));
        return "the next node that is promoted will be cut off";
    }

    static String crashAfterPromotion(Storm storm, Fault fault) {
        storm.onEvent(Event.PROMOTION, fault.second() % AT_ONCE_MICROS, agent -> NodeFaults.crash(storm, agent));
        return "the next node that is promoted will die";
    }
}

package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.simulation.cluster.Ambush;
import io.slotkeeper.simulation.cluster.Ambush.Cue;

/** Faults that follow right after an event; see {@link Ambush}. */
final class AmbushFaults {
    private static final int SOON_MILLIS = 300;
    /** The maximum delay after a promotion. Gossip about a promotion arrives after 10 ms. */
    private static final int AT_ONCE_MICROS = 20_000;

    private static final long SHORTEST_RESTART_MILLIS = 10;
    /** How long the primary is isolated; longer than a lease. */
    private static final long CUT_OFF_MILLIS = 1500;

    private static final long SHORTEST_FREEZE_MILLIS = 100;
    private static final long LONGEST_FREEZE_MILLIS = 900;

    private AmbushFaults() {}

    /**
     * Restarts the next agent that grants a peer lease, so that it forgets the lease. Also isolates the primary, so
     * that it cannot ask again.
     */
    static String restartWhoPromises(Storm storm, Fault fault) {
        storm.lay(Cue.PROMISE, fault.second() % SOON_MILLIS * 1000L, agent -> {
            if (!agent.isRunning() || agent.node().role == NodeRole.PRIMARY) {
                return "";
            }
            agent.stop();
            agent.restartAfter(SHORTEST_RESTART_MILLIS + fault.lastsMillis() % SOON_MILLIS);
            Fault longer = fault.lasting(CUT_OFF_MILLIS);
            return "the agent " + agent.name() + " restarts after granting a peer lease" + agent.node()
                            .primary
                            .flatMap(storm.cluster()::agentBeside)
                            .map(primary -> "; " + NetworkFaults.isolate(storm, primary.name(), longer))
                            .orElse("");
        });
        return "the next agent that grants a peer lease will restart";
    }

    /**
     * Stalls replication after the next write pause, so that the candidate of a switchover catches up late or never.
     */
    static String freezeWhoFollows(Storm storm, Fault fault) {
        long millis = SHORTEST_FREEZE_MILLIS + fault.second() % LONGEST_FREEZE_MILLIS;
        storm.lay(Cue.PAUSE, 0, agent -> {
            storm.cluster().agents().stream()
                    .filter(other -> other.node().follows(agent.node()))
                    .forEach(other -> NodeFaults.freeze(storm, other, fault.lasting(millis)));
            return "the replicas of " + agent.name() + " receive no replication stream";
        });
        return "replication from the next node whose writes are paused will stall";
    }

    /** Isolates the next promoted node before all other nodes have received its claim. */
    static String isolateWhoIsPromoted(Storm storm, Fault fault) {
        storm.lay(
                Cue.PROMOTION,
                fault.second() % AT_ONCE_MICROS,
                agent -> NetworkFaults.isolate(storm, agent.name(), fault));
        return "the next node that is promoted will be cut off";
    }

    static String crashWhoIsPromoted(Storm storm, Fault fault) {
        storm.lay(Cue.PROMOTION, fault.second() % AT_ONCE_MICROS, agent -> NodeFaults.crash(storm, agent));
        return "the next node that is promoted will die";
    }
}

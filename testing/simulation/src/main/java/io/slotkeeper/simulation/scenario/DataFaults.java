package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Release;

/** Faults that leave a node with outdated data, or stop it from receiving its primary's writes. */
final class DataFaults {
    /** The minimum duration, long enough to overlap with a slot migration. */
    private static final long MEMORY_FULL_MILLIS = 1000;

    private DataFaults() {}

    /**
     * Turns off the AOF, so that every restart loads the last RDB. Replicas block full syncs, as they have since their
     * start.
     */
    static String useRdbOnly(Storm storm, Fault fault) {
        for (FakeNode node : storm.cluster().redis().nodes()) {
            node.disk.appendOnly(false);
            node.disk.save(node);
            node.syncHeld |= node.role == NodeRole.REPLICA;
        }
        boolean old = fault.second() % 3 == 0;
        if (old) {
            storm.cluster().redis().release(Release.REDIS_6_2);
        }
        return "the nodes persist by RDB only" + (old ? ", and run Redis 6.2" : "");
    }

    static String save(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        FakeNode node = agent.node();
        if (!node.up || node.hung) {
            return "";
        }
        node.disk.save(node);
        return "the node of " + agent.name() + " saves an RDB";
    }

    /** Deletes all keys of a primary, so that an older RDB has more keys than the current data set. */
    static String flush(Storm storm, Fault fault) {
        FakeAgent agent = storm.primary(fault.first());
        return storm.cluster().redis().flush(agent.node()) ? "a client deletes all keys of " + agent.name() : "";
    }

    static String backUp(Storm storm, Fault fault) {
        storm.cluster().redis().nodes().forEach(node -> node.disk.backUp(node));
        return "the data files of all nodes are backed up";
    }

    static String restorePrimary(Storm storm, Fault fault) {
        return NodeFaults.restore(storm, storm.primary(fault.first()), fault);
    }

    static String breakLink(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        FakeNode node = agent.node();
        if (!tryBreakAuth(node)) {
            return "";
        }
        storm.scheduleEnd(
                fault.durationMillis(),
                "the node of " + agent.name() + " can log in again",
                () -> node.link.authFails = false);
        return "the node of " + agent.name() + " cannot log in to its primary";
    }

    /** Gives a replica a wrong password until the operator reads about it in the status; see {@link RecoveryPhase}. */
    static String setWrongPassword(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        return tryBreakAuth(agent.node())
                ? "the node of " + agent.name() + " has a wrong password for its primary from now on"
                : "";
    }

    private static boolean tryBreakAuth(FakeNode node) {
        if (node.role == NodeRole.REPLICA) {
            node.link.authFails = true;
            node.link.disconnect();
        }
        return node.role == NodeRole.REPLICA;
    }

    static String fillMemory(Storm storm, Fault fault) {
        FakeAgent agent = storm.primary(fault.first());
        FakeNode node = agent.node();
        node.memoryFull = true;
        node.evictedKeys++;
        storm.scheduleEnd(
                MEMORY_FULL_MILLIS + fault.durationMillis(),
                "the node of " + agent.name() + " has free memory again",
                () -> node.memoryFull = false);
        return "the node of " + agent.name() + " is out of memory";
    }

    static String stallFullSyncs(Storm storm, Fault fault) {
        FakeAgent agent = storm.primary(fault.first());
        FakeNode node = agent.node();
        node.stallFullSyncs(true);
        storm.scheduleEnd(
                fault.durationMillis(),
                "full syncs from " + agent.name() + " resume",
                () -> node.stallFullSyncs(false));
        return "full syncs from " + agent.name() + " stall";
    }

    static String fillDisk(Storm storm, Fault fault) {
        FakeAgent agent = storm.primary(fault.first());
        FakeNode node = agent.node();
        node.diskFull = true;
        storm.scheduleEnd(
                fault.durationMillis(),
                "the disk of " + agent.name() + " has free space again",
                () -> node.diskFull = false);
        return "the disk of " + agent.name() + " is full";
    }
}

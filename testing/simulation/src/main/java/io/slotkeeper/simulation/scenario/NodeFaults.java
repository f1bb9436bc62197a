package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;

/** Faults of Redis processes. */
final class NodeFaults {
    private static final long HIDDEN_MILLIS = 1000;

    private NodeFaults() {}

    static String crash(Storm storm, Fault fault) {
        return crash(storm, storm.agent(fault.first()));
    }

    static String crashPrimary(Storm storm, Fault fault) {
        return crash(storm, storm.primary(fault.first()));
    }

    static String crash(Storm storm, FakeAgent agent) {
        if (!agent.node().up) {
            return "";
        }
        storm.cluster().crash(agent);
        return "the node of " + agent.name() + " dies";
    }

    /**
     * Loses a host. No agent reports the node as down, and an unrelated server answers at its address. This lasts until
     * the shard accepts writes again; see {@link RecoveryPhase}.
     */
    static String loseHost(Storm storm, Fault fault) {
        FakeAgent agent = fault.second() % 2 == 0 ? storm.primary(fault.first()) : storm.agent(fault.first());
        if (!agent.isRunning()) {
            return "";
        }
        agent.stop();
        storm.cluster().redis().crash(agent.node());
        agent.node().addressTaken = true;
        return "the host of " + agent.name() + " is lost, and another server gets its address";
    }

    static String start(Storm storm, Fault fault) {
        List<FakeAgent> down =
                storm.cluster().agents().stream().filter(a -> !a.node().up).toList();
        if (down.isEmpty()) {
            return "";
        }
        FakeAgent agent = down.get(fault.first() % down.size());
        if (agent.node().addressTaken) {
            return "";
        }
        storm.cluster().redis().startsDuringOtherFault(!isSafeToEmpty(storm, agent, fault));
        storm.cluster().start(agent, false);
        return "the node of " + agent.name() + " starts";
    }

    static String restart(Storm storm, Fault fault) {
        return restart(storm, storm.agent(fault.first()), false, fault);
    }

    static String restartPrimary(Storm storm, Fault fault) {
        return restart(storm, storm.primary(fault.first()), false, fault);
    }

    static String restartEmpty(Storm storm, Fault fault) {
        FakeAgent agent = fault.second() % 2 == 0 ? storm.primary(fault.first()) : storm.agent(fault.first());
        return restart(storm, agent, true, fault);
    }

    /**
     * Returns whether no other fault occurs for a while and a replica holds the node's data. In that case the leader
     * must preserve the data.
     */
    private static boolean isSafeToEmpty(Storm storm, FakeAgent agent, Fault fault) {
        Shard shard = storm.cluster().map().shardOf(agent.node().id()).orElse(null);
        return shard != null
                && storm.isOnlyFault(fault)
                && shard.nodes().allMatch(n -> storm.cluster().redis().node(n.id()).up)
                && shard.replicas().stream()
                        .map(n -> storm.cluster().redis().node(n.id()))
                        .anyMatch(n -> n.link.up && n.link.synced && n.keys > 0);
    }

    /** Restarts a node from the backup of its data files. */
    static String restore(Storm storm, FakeAgent agent, Fault fault) {
        if (agent.node().addressTaken) {
            return "";
        }
        storm.cluster().redis().startsDuringOtherFault(!isSafeToEmpty(storm, agent, fault));
        storm.cluster().restoreUnnoticed(agent);
        return "the node of " + agent.name() + " restarts from an older backup";
    }

    private static String restart(Storm storm, FakeAgent agent, boolean empty, Fault fault) {
        if (agent.node().addressTaken) {
            return "";
        }
        storm.cluster().redis().startsDuringOtherFault(!isSafeToEmpty(storm, agent, fault));
        storm.cluster().restartUnnoticed(agent, empty);
        return "the node of " + agent.name() + " restarts" + (empty ? " without its data" : "");
    }

    static String stopPrimary(Storm storm, Fault fault) {
        return hang(storm, storm.primary(fault.first()), true, fault);
    }

    static String silence(Storm storm, Fault fault) {
        return hang(storm, storm.agent(fault.first()), false, fault);
    }

    private static String hang(Storm storm, FakeAgent agent, boolean visibly, Fault fault) {
        FakeNode node = agent.node();
        if (!node.up || node.hung) {
            return "";
        }
        if (visibly) {
            storm.cluster().stopProcess(agent);
        } else {
            storm.cluster().hang(agent, true);
        }
        String run = node.runId;
        storm.scheduleEnd(fault.durationMillis(), "the node of " + agent.name() + " resumes", () -> {
            if (node.up && node.runId.equals(run)) {
                storm.cluster().hang(agent, false);
            }
        });
        return "the node of " + agent.name() + (visibly ? " is stopped" : " does not answer");
    }

    /** Hides a server from its own agent, like a firewall rule that rejects or drops the agent's connections. */
    static String hide(Storm storm, Fault fault) {
        FakeAgent agent = fault.second() % 2 == 0 ? storm.primary(fault.first()) : storm.agent(fault.first());
        ContactLoss loss = fault.second() % 4 < 2 ? ContactLoss.REFUSED : ContactLoss.NO_REPLY;
        long millis = HIDDEN_MILLIS + fault.durationMillis();
        if (loss == ContactLoss.REFUSED && agent.node().isPrimary()) {
            storm.onAgentAbsent(agent, millis);
        }
        agent.loseContact(loss);
        storm.scheduleEnd(millis, agent.name() + " reaches its node again", () -> agent.loseContact(ContactLoss.NONE));
        return "the node of " + agent.name() + " is hidden from its agent: " + loss;
    }

    static String freeze(Storm storm, Fault fault) {
        return freeze(storm, storm.agent(fault.first()), fault);
    }

    static String freeze(Storm storm, FakeAgent agent, Fault fault) {
        agent.node().link.frozen = true;
        storm.scheduleEnd(
                fault.durationMillis(),
                "replication to " + agent.name() + " resumes",
                () -> agent.node().link.frozen = false);
        return "the node of " + agent.name() + " receives no replication stream";
    }
}

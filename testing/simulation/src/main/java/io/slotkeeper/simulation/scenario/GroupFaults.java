package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeCoordinator;
import io.slotkeeper.simulation.cluster.FaultTriggers;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Faults and requests that occur only in runs without cluster mode. */
final class GroupFaults {
    /** How long the writes are paused for an undisturbed switchover. */
    private static final int SWITCHOVER_MICROS = 1000;

    private GroupFaults() {}

    /** Releases a group, and adopts it again after the fault's duration. {@link GroupOperator} retries a refusal. */
    static String release(Storm storm, Fault fault) {
        String group = storm.shard(fault.first());
        if (!hasLiveAgent(storm.cluster().leader(), group)) {
            return "";
        }
        storm.onAgentAbsent(storm.cluster().primaryOf(group), fault.durationMillis());
        storm.cluster().request(new ManagementRequest(ManagementAction.RELEASE, false, Optional.of(group)));
        storm.scheduleEnd(
                fault.durationMillis(),
                "the operator adopts " + group,
                () -> storm.cluster()
                        .request(new ManagementRequest(ManagementAction.ADOPT, false, Optional.of(group))));
        return "the operator releases " + group;
    }

    /** Without a live agent, a release would only remove the group from the map. */
    private static boolean hasLiveAgent(FakeCoordinator leader, String group) {
        return !leader.process().isPaused()
                && leader.loop().overview(leader.now()).nodes().stream()
                        .anyMatch(node -> node.agentAlive() && node.shard().equals(Optional.of(group)));
    }

    /** Stops all servers and agents of a group at the same moment. Each of them returns at its own time. */
    static String losePower(Storm storm, Fault fault) {
        FakeCluster cluster = storm.cluster();
        String group = storm.shard(fault.first());
        Random random = new Random(fault.second());
        for (FakeAgent agent : cluster.agents()) {
            if (agent.node().group().equals(group)) {
                stopAgent(storm, agent, random.nextLong(fault.durationMillis() + 1));
                cluster.redis().crash(agent.node());
                storm.scheduleEnd(
                        random.nextLong(fault.durationMillis() + 1), "the node of " + agent.name() + " starts", () -> {
                            if (!agent.node().up && !agent.node().addressTaken) {
                                cluster.start(agent, false);
                            }
                        });
            }
        }
        return "all hosts of " + group + " lose power";
    }

    /** Restarts a primary without its data while its agent is down, so that only the boot guard protects the replicas. */
    static String restartEmptyWithoutAgent(Storm storm, Fault fault) {
        FakeAgent agent = storm.primary(fault.first());
        if (agent.node().addressTaken) {
            return "";
        }
        stopAgent(storm, agent, fault.durationMillis());
        storm.cluster().restartUnnoticed(agent, true);
        return agent.name() + " dies, and its node restarts without its data";
    }

    /** Kills the next agent that pauses its node for a switchover, before or after the node is demoted. */
    static String killAgentAfterPause(Storm storm, Fault fault) {
        storm.onEvent(FaultTriggers.Event.PAUSE, fault.second() % SWITCHOVER_MICROS, agent -> {
            if (!agent.isRunning()) {
                return "";
            }
            stopAgent(storm, agent, fault.durationMillis());
            return agent.name() + " dies";
        });
        return ProcessFaults.requestSwitchover(storm, fault) + ", and the next agent that pauses writes will die";
    }

    private static void stopAgent(Storm storm, FakeAgent agent, long millis) {
        agent.stop();
        storm.scheduleEnd(millis, agent.name() + " starts", () -> {
            if (!agent.isRunning() && !agent.node().addressTaken) {
                agent.restart();
            }
        });
    }

    /** Makes a replica replicate from its sibling, as an operator might by mistake. */
    static String chain(Storm storm, Fault fault) {
        FakeCluster cluster = storm.cluster();
        FakeNode primary = storm.primary(fault.first()).node();
        List<FakeNode> replicas = cluster.redis()
                .reachableReplicas(primary)
                .filter(node -> !node.hung)
                .toList();
        if (replicas.size() < 2) {
            return "";
        }
        FakeNode lower = replicas.get(fault.second() % 2);
        FakeNode upper = replicas.get(1 - fault.second() % 2);
        cluster.redis().standalone().replicaOf(lower, upper);
        return "the operator makes " + cluster.nameOf(lower) + " a replica of " + cluster.nameOf(upper);
    }
}

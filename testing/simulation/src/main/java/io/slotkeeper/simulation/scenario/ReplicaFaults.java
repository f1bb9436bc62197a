package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeGroups;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Map;

/** Faults and requests that change an in-sync set. A fault's first number selects the shard, and its second the replica. */
final class ReplicaFaults {
    private static final int MAX_LAG_MILLIS = 1500;
    private static final long REGISTER_MILLIS = 500;

    private ReplicaFaults() {}

    private static FakeAgent replica(Storm storm, Fault fault) {
        List<Node> replicas = storm.cluster().shard(storm.shard(fault.first())).replicas();
        return storm.cluster()
                .agent(replicas.get(fault.second() % replicas.size()).agent());
    }

    static String slowDown(Storm storm, Fault fault) {
        FakeAgent agent = replica(storm, fault);
        long millis = 1L + fault.second() % MAX_LAG_MILLIS;
        agent.node().link.extraLagMicros = millis * 1000;
        storm.scheduleEnd(
                fault.durationMillis(),
                "the node of " + agent.name() + " is fast again",
                () -> agent.node().link.extraLagMicros = 0);
        return "the node of " + agent.name() + " lags by " + millis + " ms";
    }

    static String stall(Storm storm, Fault fault) {
        return NodeFaults.freeze(storm, replica(storm, fault), fault);
    }

    /** Cuts a replica off from its primary, from the coordinators, or from all hosts. */
    static String cutOff(Storm storm, Fault fault) {
        String host = replica(storm, fault).name();
        List<String> others = switch ((int) (fault.durationMillis() % 3)) {
            case 0 -> List.of(storm.primary(fault.first()).name());
            case 1 -> storm.coordinatorHosts();
            default -> storm.hosts();
        };
        return NetworkFaults.cut(storm, List.of(host), others, true, fault);
    }

    /** Kills a replica, and later starts it with its current data, with old data or empty. */
    static String killAndStart(Storm storm, Fault fault) {
        FakeAgent agent = replica(storm, fault);
        FakeNode node = agent.node();
        storm.scheduleEnd(fault.durationMillis(), "the node of " + agent.name() + " starts", () -> {
            if (!node.up && !node.addressTaken) {
                if (fault.durationMillis() % 3 == 0) {
                    node.disk.restore(node);
                }
                storm.cluster().start(agent, fault.durationMillis() % 3 == 1);
            }
        });
        return NodeFaults.crash(storm, agent);
    }

    static String kill(Storm storm, Fault fault) {
        return NodeFaults.crash(storm, replica(storm, fault));
    }

    static String restartPrimaryEmpty(Storm storm, Fault fault) {
        return NodeFaults.restartEmpty(storm, new Fault(fault.atMillis(), fault.kind(), fault.first(), 0, 0));
    }

    /** Changes a priority. Only a node beyond the first two of its shard may become a standby. */
    static String changePriority(Storm storm, Fault fault) {
        FakeAgent agent = replica(storm, fault);
        int priority = isOptional(storm, agent) && fault.durationMillis() % 3 > 0 ? 0 : 1 + fault.second() % 200;
        agent.priority(priority);
        return agent.name() + " has priority " + priority;
    }

    /** The promise ends with a shard's last promotable replica, so each shard keeps its first two nodes. */
    private static boolean isOptional(Storm storm, FakeAgent agent) {
        int size = storm.scenario().setup().replicas() + 1;
        int index = List.copyOf(storm.cluster().agents()).indexOf(agent);
        return index % size >= 2
                || index >= size * storm.cluster().map().shards().size();
    }

    static String remove(Storm storm, Fault fault) {
        FakeAgent agent = replica(storm, fault);
        if (!isOptional(storm, agent)) {
            return "";
        }
        request(storm, OperationKind.REMOVE_REPLICA, "", agent);
        return "the operator removes the node of " + agent.name();
    }

    /** Starts another node for a shard. A group's node joins without a request. */
    static String add(Storm storm, Fault fault) {
        FakeCluster cluster = storm.cluster();
        String shard = storm.shard(fault.first());
        boolean standalone = storm.scenario().groups().isPresent();
        FakeAgent agent = standalone
                ? FakeGroups.addAgent(cluster, shard, "z1", 1)
                : ReadyCluster.addClusterAgent(cluster, "z1", 1);
        agent.priority(NodeCondition.DEFAULT_PRIORITY);
        storm.hosts().add(agent.name());
        if (standalone) {
            cluster.redis().start(agent.node(), true);
        } else {
            storm.scheduleEnd(
                    REGISTER_MILLIS,
                    "the operator adds the node of " + agent.name(),
                    () -> request(storm, OperationKind.ADD_REPLICA, shard, agent));
        }
        return agent.name() + " starts with a new node for " + shard;
    }

    private static void request(Storm storm, OperationKind kind, String shard, FakeAgent agent) {
        storm.cluster()
                .request(new OperationRequest.Start(
                        kind,
                        SlotSet.empty(),
                        shard,
                        Placement.BALANCED,
                        Map.of(),
                        List.of(agent.name()),
                        MoveSettings.DEFAULTS,
                        false));
    }
}

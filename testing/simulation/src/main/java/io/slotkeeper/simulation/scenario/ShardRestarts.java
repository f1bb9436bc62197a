package io.slotkeeper.simulation.scenario;

import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.Random;
import java.util.function.Consumer;

/** Restarts of most or all nodes of a shard, after which only their files can prove that no confirmed write is lost. */
final class ShardRestarts {
    private static final int MAX_LOST_WRITES = 5;
    private static final int SPARED_ONE_IN = 6;

    private ShardRestarts() {}

    static String syncEveryWrite(Storm storm, Fault fault) {
        Random random = new Random(fault.second());
        storm.cluster().redis().nodes().stream()
                .filter(node -> random.nextInt(SPARED_ONE_IN) > 0)
                .forEach(node -> node.disk.syncEveryWrite());
        return "most nodes have appendfsync always";
    }

    static String shutDown(Storm storm, Fault fault) {
        return restart(storm, fault, "shut down", node -> {
            node.disk.saveForShutdown(node);
            storm.cluster().redis().crash(node);
        });
    }

    static String cutPower(Storm storm, Fault fault) {
        Random random = new Random(~fault.second());
        return restart(storm, fault, "lose power", node -> {
            storm.cluster().redis().crash(node);
            node.disk.loseUnsyncedWrites(node, random.nextInt(MAX_LOST_WRITES + 1));
        });
    }

    private static String restart(Storm storm, Fault fault, String verb, Consumer<FakeNode> stop) {
        FakeCluster cluster = storm.cluster();
        Random random = new Random(fault.second());
        String shard = storm.shard(fault.first());
        for (FakeAgent agent : cluster.shard(shard)
                .nodes()
                .map(node -> cluster.agent(node.agent()))
                .toList()) {
            if (agent.node().up && random.nextInt(SPARED_ONE_IN) > 0) {
                stop.accept(agent.node());
                storm.scheduleEnd(
                        random.nextLong(fault.durationMillis() + 1), "the node of " + agent.name() + " starts", () -> {
                            if (!agent.node().up && !agent.node().addressTaken) {
                                cluster.start(agent, false);
                            }
                        });
            }
        }
        return "most nodes of " + shard + " " + verb;
    }
}

package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * One combination of faults for the two nodes of shard {@code s1} and their agents. At least one node has all keys, if
 * only on its disk.
 *
 * @param coordinatorsRestart whether the coordinators restart after the faults, and so have no earlier heartbeats
 */
record ShardFaults(Host primary, Host replica, boolean coordinatorsRestart) {
    static final String ID = "s1";

    enum Server {
        HEALTHY,
        HUNG,
        DOWN,
        DOWN_AND_EMPTY,
        RESTARTED,
        RESTARTED_FROM_BACKUP,
        RESTARTED_EMPTY;

        boolean hasAllKeys() {
            return this != DOWN_AND_EMPTY && this != RESTARTED_FROM_BACKUP && this != RESTARTED_EMPTY;
        }
    }

    enum Agent {
        HEALTHY,
        STOPPED,
        WRONG_PASSWORD
    }

    record Host(Server server, Agent agent) {
        static List<Host> all() {
            List<Host> all = new ArrayList<>();
            for (Server server : Server.values()) {
                for (Agent agent : Agent.values()) {
                    all.add(new Host(server, agent));
                }
            }
            return all;
        }

        /**
         * Returns whether the node appears to be down. Without an agent, a hung node cannot be told from a dead one.
         */
        boolean seemsDown() {
            return server == Server.DOWN
                    || server == Server.DOWN_AND_EMPTY
                    || (server == Server.HUNG && agent == Agent.STOPPED);
        }

        void inject(StagedCluster cluster, FakeAgent target) {
            switch (agent) {
                case HEALTHY -> {}
                case STOPPED -> target.stop();
                case WRONG_PASSWORD -> target.problem(NodeProblem.WRONG_PASSWORD);
            }
            target.node().disk.save(target.node());
            switch (server) {
                case HEALTHY -> {}
                case HUNG -> cluster.hang(target, true);
                case DOWN, DOWN_AND_EMPTY -> cluster.crash(target);
                case RESTARTED, RESTARTED_EMPTY -> cluster.restartUnnoticed(target, server == Server.RESTARTED_EMPTY);
                case RESTARTED_FROM_BACKUP -> cluster.restoreUnnoticed(target);
            }
        }

        void heal(StagedCluster cluster, FakeAgent target) {
            target.problem(NodeProblem.NONE);
            if (!target.isRunning()) {
                target.restart();
            }
            if (!target.node().isUp()) {
                cluster.start(target, server == Server.DOWN_AND_EMPTY);
            } else if (target.node().isHung()) {
                cluster.hang(target, false);
            }
        }
    }

    static List<ShardFaults> all() {
        List<ShardFaults> all = new ArrayList<>();
        for (Host primary : Host.all()) {
            for (Host replica : Host.all()) {
                if (primary.server.hasAllKeys() || replica.server.hasAllKeys()) {
                    all.add(new ShardFaults(primary, replica, false));
                    all.add(new ShardFaults(primary, replica, true));
                }
            }
        }
        return all;
    }

    void inject(StagedCluster cluster, FakeAgent primaryAgent, FakeAgent replicaAgent) {
        if (coordinatorsRestart) {
            cluster.loseLeader();
        }
        primary.inject(cluster, primaryAgent);
        replica.inject(cluster, replicaAgent);
        if (coordinatorsRestart) {
            cluster.restartCoordinators();
        }
    }
}

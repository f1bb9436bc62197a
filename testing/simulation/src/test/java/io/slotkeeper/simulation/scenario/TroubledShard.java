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
 * @param unheard whether the coordinators restart after the faults, and so have no earlier heartbeats
 */
record TroubledShard(Host primary, Host replica, boolean unheard) {
    static final String ID = "s1";

    enum Server {
        WELL,
        HUNG,
        DOWN,
        DOWN_AND_EMPTY,
        BACK,
        BACK_WITH_LESS,
        BACK_EMPTY;

        boolean hasAllKeys() {
            return this != DOWN_AND_EMPTY && this != BACK_WITH_LESS && this != BACK_EMPTY;
        }
    }

    enum Agent {
        WELL,
        AWAY,
        LOCKED_OUT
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
                    || (server == Server.HUNG && agent == Agent.AWAY);
        }

        void strike(StagedCluster cluster, FakeAgent victim) {
            switch (agent) {
                case WELL -> {}
                case AWAY -> victim.stop();
                case LOCKED_OUT -> victim.problem(NodeProblem.WRONG_PASSWORD);
            }
            victim.node().disk.save(victim.node());
            switch (server) {
                case WELL -> {}
                case HUNG -> cluster.hang(victim, true);
                case DOWN, DOWN_AND_EMPTY -> cluster.crash(victim);
                case BACK, BACK_EMPTY -> cluster.restartUnnoticed(victim, server == Server.BACK_EMPTY);
                case BACK_WITH_LESS -> cluster.restoreUnnoticed(victim);
            }
        }

        void heal(StagedCluster cluster, FakeAgent victim) {
            victim.problem(NodeProblem.NONE);
            if (!victim.isRunning()) {
                victim.restart();
            }
            if (!victim.node().isUp()) {
                cluster.start(victim, server == Server.DOWN_AND_EMPTY);
            } else if (victim.node().isHung()) {
                cluster.hang(victim, false);
            }
        }
    }

    static List<TroubledShard> all() {
        List<TroubledShard> all = new ArrayList<>();
        for (Host primary : Host.all()) {
            for (Host replica : Host.all()) {
                if (primary.server.hasAllKeys() || replica.server.hasAllKeys()) {
                    all.add(new TroubledShard(primary, replica, false));
                    all.add(new TroubledShard(primary, replica, true));
                }
            }
        }
        return all;
    }

    void strike(StagedCluster cluster, FakeAgent ofPrimary, FakeAgent ofReplica) {
        if (unheard) {
            cluster.loseLeader();
        }
        primary.strike(cluster, ofPrimary);
        replica.strike(cluster, ofReplica);
        if (unheard) {
            cluster.restartCoordinators();
        }
    }
}

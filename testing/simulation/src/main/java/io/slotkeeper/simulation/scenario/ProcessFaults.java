package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCoordinator;
import io.slotkeeper.simulation.cluster.FakeRaft;
import java.util.Locale;
import java.util.Optional;

/** Faults of agents and coordinators, and operator requests. */
final class ProcessFaults {
    /** A shorter pause, in percent of {@code fence-within}, does not make a primary's agent late. */
    private static final long SHORT_PAUSE_PERCENT = 80;

    private static final long MAX_AGENT_WAIT_PERCENT = 60;
    private static final long MAX_NODE_WAIT_PERCENT = 12;

    private static final long MIN_MAINTENANCE_MILLIS = 1000;
    private static final long SLOWEST_DISK_MICROS = 400_000;

    private ProcessFaults() {}

    private static long ofFenceWithin(long percent) {
        return LeaseTiming.defaults().fenceWithinMillis() * percent / 100;
    }

    static String pauseAgent(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        long millis = fault.durationMillis();
        if (agent.node().isPrimary() && millis >= ofFenceWithin(SHORT_PAUSE_PERCENT)) {
            storm.onAgentAbsent(agent, millis);
        }
        agent.process().pause(millis);
        return agent.name() + " is paused for " + millis + " ms";
    }

    /** Starves an agent of CPU. Even together with its node's CPU waits, the delay stays below {@code fence-within}. */
    static String starveAgent(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        storm.starve(ofFenceWithin(MAX_AGENT_WAIT_PERCENT), fault).applyTo(agent.process());
        return agent.name() + " is starved of CPU for " + fault.durationMillis() + " ms";
    }

    static String starveCoordinator(Storm storm, Fault fault) {
        FakeCoordinator coordinator =
                fault.second() % 2 == 0 ? storm.cluster().leader() : storm.coordinator(fault.first());
        storm.starve(fault.durationMillis(), fault).applyTo(coordinator.process());
        return coordinator.name() + " is starved of CPU for " + fault.durationMillis() + " ms";
    }

    static String starveNode(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        storm.starve(ofFenceWithin(MAX_NODE_WAIT_PERCENT), fault).applyTo(agent.node());
        return "the node of " + agent.name() + " is starved of CPU for " + fault.durationMillis() + " ms";
    }

    static String killAgent(Storm storm, Fault fault) {
        FakeAgent agent = storm.agent(fault.first());
        if (!agent.isRunning()) {
            return "";
        }
        if (agent.node().isPrimary()) {
            storm.onAgentAbsent(agent, fault.durationMillis());
        }
        agent.stop();
        storm.scheduleEnd(fault.durationMillis(), agent.name() + " starts", () -> {
            if (!agent.isRunning()) {
                agent.restart();
            }
        });
        return agent.name() + " dies";
    }

    static String pauseCoordinator(Storm storm, Fault fault) {
        return pause(storm.coordinator(fault.first()), fault);
    }

    static String pauseLeader(Storm storm, Fault fault) {
        return pause(storm.cluster().leader(), fault);
    }

    private static String pause(FakeCoordinator coordinator, Fault fault) {
        coordinator.process().pause(fault.durationMillis());
        return coordinator.name() + " is paused for " + fault.durationMillis() + " ms";
    }

    static String killCoordinator(Storm storm, Fault fault) {
        return kill(storm, storm.coordinator(fault.first()), fault);
    }

    static String killLeader(Storm storm, Fault fault) {
        return kill(storm, storm.cluster().leader(), fault);
    }

    private static String kill(Storm storm, FakeCoordinator coordinator, Fault fault) {
        if (!coordinator.process().isUp()) {
            return "";
        }
        storm.raft().crash(coordinator);
        storm.scheduleEnd(fault.durationMillis(), coordinator.name() + " starts", () -> start(storm, coordinator));
        return coordinator.name() + " dies";
    }

    private static void start(Storm storm, FakeCoordinator coordinator) {
        if (!coordinator.process().isUp()) {
            storm.raft().restart(coordinator);
        }
    }

    static String loseLeader(Storm storm, Fault fault) {
        FakeCoordinator leader = storm.cluster().leader();
        return storm.raft().tryLose(leader) ? leader.name() + " dies and never returns" : "";
    }

    static String killLeaderAndPrimary(Storm storm, Fault fault) {
        String leader = killLeader(storm, fault);
        return leader + " " + NodeFaults.crashPrimary(storm, fault);
    }

    static String killAllCoordinators(Storm storm, Fault fault) {
        storm.cluster().coordinators().forEach(c -> kill(storm, c, fault));
        return "all coordinators die";
    }

    static String transfer(Storm storm, Fault fault) {
        FakeCoordinator to = storm.coordinator(fault.first());
        storm.raft().transfer(to);
        return "the leader transfers the leadership to " + to.name();
    }

    static String slowDisk(Storm storm, Fault fault) {
        FakeCoordinator coordinator = storm.coordinator(fault.first());
        long micros = 1000 + fault.second() % SLOWEST_DISK_MICROS;
        storm.raft().setDiskLatency(coordinator, micros);
        storm.scheduleEnd(
                fault.durationMillis(),
                "the disk of " + coordinator.name() + " is fast again",
                () -> storm.raft().setDiskLatency(coordinator, FakeRaft.DISK_MICROS));
        return "the disk of " + coordinator.name() + " takes " + micros / 1000 + " ms for a write";
    }

    static String requestSwitchover(Storm storm, Fault fault) {
        return request(storm, ElectionKind.SWITCHOVER, fault);
    }

    static String requestFailover(Storm storm, Fault fault) {
        return request(storm, ElectionKind.FAILOVER, fault);
    }

    static String pauseForMaintenance(Storm storm, Fault fault) {
        String shard = fault.second() % 2 == 0 ? Maintenance.CLUSTER : storm.shard(fault.first());
        long millis = MIN_MAINTENANCE_MILLIS + fault.durationMillis() / 2;
        storm.cluster().request(new MaintenanceRequest.Pause(shard, millis, ""));
        return "the operator pauses failovers of " + (shard.isEmpty() ? "all shards" : shard) + " for " + millis
                + " ms";
    }

    /** Drains a node. {@link RecoveryPhase} undoes the drain at the end. */
    static String drain(Storm storm, Fault fault) {
        String agent = storm.agent(fault.first()).name();
        storm.cluster().request(new MaintenanceRequest.Drain(agent, 100 + fault.second() % 2000, false));
        return "the operator drains the node of " + agent;
    }

    private static String request(Storm storm, ElectionKind kind, Fault fault) {
        String shard = storm.shard(fault.first());
        storm.cluster().request(new PromotionRequest(kind, shard, Optional.empty(), 100 + fault.second() % 2000));
        return "the operator requests a " + kind.name().toLowerCase(Locale.ROOT) + " of " + shard;
    }
}

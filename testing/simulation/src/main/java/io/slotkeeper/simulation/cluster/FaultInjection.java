package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.simulation.machine.FakeNetwork;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.Collection;
import java.util.List;

/** The faults of nodes and of the network that can be injected into a {@link FakeCluster}. */
public interface FaultInjection {
    FakeRedisCluster redis();

    FakeBus bus();

    FakeNetwork network();

    FakeConsensus consensus();

    Collection<FakeAgent> agents();

    List<FakeCoordinator> coordinators();

    /** Kills a node, like {@code kill -9}. Its agent notices and sends a heartbeat at once. */
    default void crash(FakeAgent agent) {
        redis().crash(agent.node());
        bus().report(agent);
    }

    /** Starts a node again, with or without its data. Its agent sends a heartbeat at once. */
    default void start(FakeAgent agent, boolean empty) {
        redis().start(agent.node(), empty);
        bus().report(agent);
    }

    /** Restarts a node so fast that its agent never sees the process down. */
    default void restartUnnoticed(FakeAgent agent, boolean empty) {
        redis().crash(agent.node());
        start(agent, empty);
    }

    /** Restarts a node from the backup of its data files, so fast that its agent never sees the process down. */
    default void restoreUnnoticed(FakeAgent agent) {
        redis().crash(agent.node());
        agent.node().disk.restore(agent.node());
        start(agent, false);
    }

    /** Makes a node stop answering, or resume. Its agent cannot see why the node does not answer. */
    default void hang(FakeAgent agent, boolean hung) {
        if (hung) {
            agent.node().hung = true;
            agent.node().stopped = false;
        } else {
            redis().resume(agent.node());
        }
        bus().report(agent);
    }

    /** Suspends a node, like SIGSTOP. Its agent can see that the process is stopped. */
    default void stopProcess(FakeAgent agent) {
        agent.node().hung = true;
        agent.node().stopped = true;
        bus().report(agent);
    }

    /** Cuts an agent and its node off from all other hosts, in both directions. */
    default void isolate(FakeAgent agent) {
        agents().stream()
                .filter(other -> !other.equals(agent))
                .forEach(other -> network().cutBothWays(agent.name(), other.name()));
        isolateFromCoordinators(agent);
    }

    /** Cuts an agent and its node off from the coordinators, in both directions. */
    default void isolateFromCoordinators(FakeAgent agent) {
        coordinators().forEach(c -> network().cutBothWays(agent.name(), c.name()));
    }

    /** Removes all network cuts. The nodes exchange gossip at once. */
    default void healNetwork() {
        network().heal();
        consensus().onNetworkHealed();
        redis().gossipSoon();
    }

    /** Delays the next command of this type. */
    default void delayNext(CommandType type, long millis) {
        bus().delayNext(type, millis);
    }
}

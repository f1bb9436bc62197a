package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeStandalone;

/** Adds servers without cluster mode to a {@link FakeCluster}. */
public final class FakeGroups {
    private static final int FIRST_PORT = 7000;

    private FakeGroups() {}

    /**
     * Starts an empty primary and its agent on a host of their own. Agents are named a1, a2, and so on.
     *
     * @param firstReportMicros when the agent sends its first heartbeat
     */
    public static FakeAgent addAgent(FakeCluster cluster, String group, String zone, long firstReportMicros) {
        int number = cluster.redis().nodes().size() + 1;
        AgentIdentity identity =
                new AgentIdentity("a" + number, "i1", zone, "10.0.0." + number, FIRST_PORT + number, 0);
        FakeNode node = FakeNode.withoutClusterMode(
                NodeId.ofAgent(identity.name()),
                identity.port(),
                new FakeStandalone(group, identity.host(), identity.port()));
        cluster.redis().add(node);
        return cluster.addAgent(node, identity, firstReportMicros);
    }
}

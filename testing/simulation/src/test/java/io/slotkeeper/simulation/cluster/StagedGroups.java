package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import java.util.stream.IntStream;

/** Builds a {@link StagedCluster} of servers without cluster mode. The first agent of a group runs beside its primary. */
public final class StagedGroups {
    private static final long FORMATION_MILLIS = 10_000;
    private static final int KEYS = 100;

    private StagedGroups() {}

    /** Creates coordinators that form groups with this many replicas. There are no agents yet. */
    public static StagedCluster withoutAgents(int replicas) {
        return StagedCluster.withoutAgents(ControlOptions.of(new ClusterSettings(1, replicas)));
    }

    /** Starts an empty server with the boot guard, and its agent. */
    public static FakeAgent start(StagedCluster cluster, String group) {
        FakeAgent agent = FakeGroups.addAgent(
                cluster, group, "", 1000L * (cluster.agents().size() + 1));
        cluster.redis().start(agent.node(), true);
        return agent;
    }

    /** Creates active groups with 100 keys each. */
    public static StagedCluster formed(int replicas, String... groups) {
        return formed(ControlOptions.of(new ClusterSettings(1, replicas)), groups);
    }

    /** Creates active groups with 100 keys each, and the number of replicas that the options ask for. */
    public static StagedCluster formed(ControlOptions options, String... groups) {
        StagedCluster cluster = StagedCluster.withoutAgents(options);
        int replicas = options.desiredSize().replicas();
        for (String group : groups) {
            IntStream.rangeClosed(0, replicas).forEach(node -> start(cluster, group));
        }
        if (!cluster.runUntil(
                () -> cluster.map().shards().size() == groups.length && cluster.isReady(), FORMATION_MILLIS)) {
            throw new IllegalStateException("the groups were not formed: " + cluster.map() + "\n" + cluster.trace());
        }
        // No agent promotes its node right after its start, and the first history marker takes a moment.
        cluster.run(1000);
        cluster.map().shards().forEach(group -> cluster.write(group.id(), KEYS));
        cluster.run(1000);
        return cluster;
    }

    /** Starts an agent beside a primary that is in use and has 100 keys. */
    public static FakeAgent runningPrimary(StagedCluster cluster, String group) {
        FakeAgent agent = running(cluster, group);
        cluster.write(agent, KEYS);
        return agent;
    }

    /** Starts an agent beside a server that replicates from another. */
    public static FakeAgent runningReplica(StagedCluster cluster, FakeAgent primary) {
        FakeAgent agent = running(cluster, primary.node().group());
        cluster.redis().standalone().replicaOf(agent.node(), primary.node());
        return agent;
    }

    private static FakeAgent running(StagedCluster cluster, String group) {
        FakeAgent agent = start(cluster, group);
        agent.node().fenced = false;
        agent.node().syncHeld = false;
        return agent;
    }
}

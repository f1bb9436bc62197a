package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeStandaloneCommands;
import java.util.List;
import java.util.Optional;

/**
 * The operator who brings released groups back under management after a {@link Storm}. Slotkeeper repairs nothing in
 * such a group, so the operator first starts its nodes and runs the {@code REPLICAOF} that a refusal would suggest.
 */
record GroupOperator(FakeCluster cluster) {
    /** Takes the next step for each observed group. */
    void adoptAll() {
        cluster.map().shards().stream()
                .filter(group -> group.state() == ShardState.OBSERVED)
                .forEach(this::adopt);
        cluster.redis().nodes().stream()
                .filter(this::wasLeftOut)
                .forEach(node ->
                        restoreRole(node, cluster.primaryOf(node.group()).node()));
    }

    /** A server that returns after its group was adopted without it joins only once it replicates from the primary. */
    private boolean wasLeftOut(FakeNode node) {
        Shard group = cluster.shard(node.group());
        return node.up
                && group.state() == ShardState.ACTIVE
                && group.node(node.id).isEmpty()
                && cluster.consensus().state().history().stream()
                        .anyMatch(entry -> entry.code().equals("GROUP_CONFLICT"));
    }

    private void adopt(Shard group) {
        List<FakeAgent> agents = cluster.agents().stream()
                .filter(agent -> agent.node().group().equals(group.id()))
                .toList();
        agents.stream().filter(agent -> !agent.node().up).forEach(this::start);
        FakeNode primary = cluster.redis().node(group.primary().id());
        boolean published = agents.stream()
                .allMatch(agent -> agent.isRunning()
                        && cluster.redis().standalone().report(agent.node()).listened());
        if (published) {
            agents.forEach(agent -> restoreRole(agent.node(), primary));
            cluster.request(new ManagementRequest(ManagementAction.ADOPT, false, Optional.of(group.id())));
        }
    }

    private void start(FakeAgent agent) {
        cluster.trace(() -> "the node of " + agent.name() + " starts");
        agent.node().addressTaken = false;
        cluster.start(agent, false);
    }

    private void restoreRole(FakeNode node, FakeNode primary) {
        FakeStandaloneCommands commands = cluster.redis().standalone();
        node.link.authFails = false;
        if (node == primary && !node.isPrimary()) {
            cluster.trace(() -> "the operator runs REPLICAOF NO ONE on " + cluster.nameOf(node));
            commands.replicaOfNoOne(node);
        } else if (node != primary && !node.follows(primary)) {
            cluster.trace(
                    () -> "the operator makes " + cluster.nameOf(node) + " a replica of " + cluster.nameOf(primary));
            commands.replicaOf(node, primary);
            commands.disconnectClients(node);
        }
    }
}

package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.redis.FakeNode;

/** Describes the real state of a shard's nodes, for the message of a violation. */
record ShardDescriptions(FakeCluster cluster) {
    String describe(Shard shard) {
        return shard.id() + "/" + shard.epoch() + " " + shard.state() + " of "
                + shard.primary().agent()
                + shard.nodes()
                        .map(n -> "; " + describe(cluster.redis().node(n.id())))
                        .toList();
    }

    private String describe(FakeNode node) {
        return cluster.nameOf(node)
                + (node.up ? " " : " down ")
                + node.role
                + node.primary
                        .map(id -> " of "
                                + cluster.agentOf(id).map(FakeAgent::name).orElse("an unrelated server"))
                        .orElse("")
                + (node.slots.isEmpty() ? "" : " with slots")
                + (node.fenced ? " fenced" : "")
                + (node.required > 0 ? " needs a replica" : "");
    }
}

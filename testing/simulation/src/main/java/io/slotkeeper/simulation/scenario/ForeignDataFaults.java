package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.ForeignData;
import java.util.Optional;

/** Faults that bring the data of an unrelated server into a shard. They need a shard whose identity is committed. */
final class ForeignDataFaults {

    private ForeignDataFaults() {}

    /** Lets a replica sync from an unrelated server. Half of the time, its primary crashes at that moment. */
    static String syncReplica(Storm storm, Fault fault) {
        FakeAgent primary = storm.primary(fault.first());
        Optional<FakeNode> replica = storm.cluster()
                .redis()
                .reachableReplicas(primary.node())
                .filter(node -> !node.hung)
                .findFirst();
        if (replica.isEmpty() || !isProtected(storm, fault)) {
            return "";
        }
        ForeignData.sync(replica.get(), fault.second() % 3 == 0);
        String text = storm.cluster().nameOf(replica.get()) + " syncs from an unrelated server";
        return fault.second() % 2 == 0 ? text : text + ", and " + NodeFaults.crash(storm, primary);
    }

    /** Runs {@code REPLICAOF} on the primary of a group. Half of the time, {@code REPLICAOF NO ONE} follows the sync. */
    static String syncPrimary(Storm storm, Fault fault) {
        FakeAgent agent = storm.primary(fault.first());
        FakeNode node = agent.node();
        if (!node.isStandalone()
                || !storm.cluster().acceptsWrites(agent)
                || node.standalone().syncGuard != SyncGuard.ON_DEMAND
                || !isProtected(storm, fault)) {
            return "";
        }
        ForeignData.sync(node, fault.second() % 3 == 0);
        if (fault.second() % 2 == 0) {
            return agent.name() + " syncs from an unrelated server";
        }
        storm.cluster().redis().standalone().replicaOfNoOne(node);
        return agent.name() + " syncs from an unrelated server, and is made a primary again";
    }

    /** Restarts a primary with the files of an unrelated server. Only its boot guard keeps it from serving them. */
    static String replaceFiles(Storm storm, Fault fault) {
        FakeCluster cluster = storm.cluster();
        FakeAgent agent = storm.primary(fault.first());
        if (!agent.node().up || !(agent.node().isStandalone() || storm.hasBootGuard()) || !isProtected(storm, fault)) {
            return "";
        }
        cluster.redis().startsDuringOtherFault(true);
        cluster.redis().crash(agent.node());
        ForeignData.replaceFiles(agent.node(), fault.second() % 2 == 0);
        cluster.start(agent, false);
        return "the node of " + agent.name() + " restarts with the files of an unrelated server";
    }

    /** A released group has no identity, and a shard loses its identity with its last slot. */
    private static boolean isProtected(Storm storm, Fault fault) {
        DataSet dataSet = storm.cluster().consensus().state().dataSets().get(storm.shard(fault.first()));
        return dataSet != null
                && dataSet.marked()
                && storm.cluster().redis().storesHistory()
                && storm.confirmed().isEmpty()
                && storm.scenario().faults().stream()
                        .map(Fault::kind)
                        .noneMatch(kind -> kind == FaultKind.RELEASE
                                || FaultKind.resharding().contains(kind));
    }
}

package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the leader has committed about the replicas' part in a failover. Immutable.
 *
 * @param checkpoints the checkpoint of each shard that has an {@link InSyncSet}
 * @param standbys the nodes with priority 0. They are not peers of their primary's lease
 * @param dataBounds the bounds of each shard that has a data set
 */
public record ReplicaRoles(
        SortedMap<String, Checkpoint> checkpoints,
        List<NodeId> standbys,
        SortedMap<String, DataBounds> dataBounds,
        Sites sites) {
    static final ReplicaRoles NONE = new ReplicaRoles(new TreeMap<>(), List.of(), new TreeMap<>(), Sites.NONE);

    public ReplicaRoles {
        checkpoints = Collections.unmodifiableSortedMap(new TreeMap<>(checkpoints));
        standbys = standbys.stream().distinct().sorted().toList();
        dataBounds = Collections.unmodifiableSortedMap(dataBounds);
    }

    /** Returns the replicas that are not standbys. Only they join the in-sync set. */
    public List<Node> promotable(Shard shard) {
        return standbys.isEmpty()
                ? shard.replicas()
                : shard.replicas().stream()
                        .filter(node -> !standbys.contains(node.id()))
                        .toList();
    }

    /** Returns the replicas whose agents grant peer leases. A primary does not stop for a replica that cannot replace it. */
    public List<Node> leasePeers(Shard shard) {
        List<NodeId> diverged = diverged(shard.id());
        return diverged.isEmpty()
                ? promotable(shard)
                : promotable(shard).stream()
                        .filter(node -> !diverged.contains(node.id()))
                        .toList();
    }

    /** Returns the nodes that may have writes which no primary of the shard has. */
    public List<NodeId> diverged(String shard) {
        return dataBounds.getOrDefault(shard, DataBounds.NONE).diverged();
    }

    ReplicaRoles withCheckpoint(String shard, Checkpoint checkpoint) {
        return new ReplicaRoles(SortedMaps.with(checkpoints, shard, checkpoint), standbys, dataBounds, sites);
    }

    ReplicaRoles withoutCheckpoint(String shard) {
        return new ReplicaRoles(SortedMaps.without(checkpoints, shard), standbys, dataBounds, sites);
    }

    ReplicaRoles withStandby(NodeId node, boolean standby) {
        List<NodeId> next = new ArrayList<>(standbys);
        next.remove(node);
        if (standby) {
            next.add(node);
        }
        return new ReplicaRoles(checkpoints, next, dataBounds, sites);
    }

    ReplicaRoles withDataBounds(SortedMap<String, DataBounds> next) {
        return new ReplicaRoles(checkpoints, standbys, next, sites);
    }

    ReplicaRoles withSites(Sites next) {
        return new ReplicaRoles(checkpoints, standbys, dataBounds, next);
    }
}

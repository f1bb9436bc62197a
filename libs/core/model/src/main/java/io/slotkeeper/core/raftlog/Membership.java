package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The nodes that are joining or leaving shards. Immutable.
 *
 * @param joining new replicas that may not be peers of their primary's lease yet. They do not automatically
 *     replace a silent primary
 * @param retired nodes that the operator removed from the cluster. They are emptied once they respond, and are reused
 *     only if a request names them
 * @param returned nodes of a shard that was abandoned before it was formed. They are emptied as well, and become spares
 *     again
 */
public record Membership(NavigableSet<NodeId> joining, NavigableSet<NodeId> retired, NavigableSet<NodeId> returned) {
    public Membership {
        joining = Collections.unmodifiableNavigableSet(new TreeSet<>(joining));
        retired = Collections.unmodifiableNavigableSet(new TreeSet<>(retired));
        returned = Collections.unmodifiableNavigableSet(new TreeSet<>(returned));
    }

    static Membership none() {
        return new Membership(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    }

    /** Returns a copy in which the nodes are joining as replicas. */
    Membership join(Collection<NodeId> nodes) {
        return new Membership(plus(joining, nodes), minus(retired, nodes), minus(returned, nodes));
    }

    /** Returns a copy in which the replicas are eligible for promotion. */
    Membership admit(Collection<NodeId> nodes) {
        return new Membership(minus(joining, nodes), retired, returned);
    }

    /**
     * Returns a copy in which the nodes form a new shard. They do not count as joining, because the shard's first lease
     * already lists them as peers.
     */
    Membership formShard(Collection<NodeId> nodes) {
        return new Membership(joining, retired, minus(returned, nodes));
    }

    /** Returns a copy in which the nodes have been removed from their shards. */
    Membership retire(Collection<NodeId> nodes) {
        return new Membership(minus(joining, nodes), plus(retired, nodes), minus(returned, nodes));
    }

    /** Returns a copy in which the nodes of a shard that was never formed are spares again. */
    Membership returnToSpares(Collection<NodeId> nodes) {
        return new Membership(joining, retired, plus(returned, minus(new TreeSet<>(nodes), retired)));
    }

    /**
     * Returns the nodes that have left their shards. While such a node is in no shard, it must hold no keys and know no
     * other nodes.
     */
    public Stream<NodeId> departed() {
        return Stream.concat(retired.stream(), returned.stream());
    }

    private static NavigableSet<NodeId> plus(NavigableSet<NodeId> set, Collection<NodeId> added) {
        NavigableSet<NodeId> next = new TreeSet<>(set);
        next.addAll(added);
        return next;
    }

    private static NavigableSet<NodeId> minus(NavigableSet<NodeId> set, Collection<NodeId> removed) {
        NavigableSet<NodeId> next = new TreeSet<>(set);
        next.removeAll(removed);
        return next;
    }
}

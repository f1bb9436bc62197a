package io.slotkeeper.core.record;

import io.slotkeeper.core.map.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Nodes that are on their way into or out of shards. Immutable.
 *
 * @param joining replicas that the lease of their primary does not count with for certain; they are not promoted
 * @param retired nodes that were taken out of the cluster by request: they are emptied when they answer, and used again only
 *     when somebody names them
 * @param returned nodes of a shard that was given up before it was formed: they are emptied too, and are spares as before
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

    /** With nodes that become replicas. */
    Membership join(Collection<NodeId> nodes) {
        return new Membership(plus(joining, nodes), minus(retired, nodes), minus(returned, nodes));
    }

    /** With replicas that may be promoted from now on. */
    Membership admit(Collection<NodeId> nodes) {
        return new Membership(minus(joining, nodes), retired, returned);
    }

    /** With nodes that form a new shard: its first lease counts with them. */
    Membership found(Collection<NodeId> nodes) {
        return new Membership(joining, retired, minus(returned, nodes));
    }

    /** With nodes that have left their shards. */
    Membership retire(Collection<NodeId> nodes) {
        return new Membership(minus(joining, nodes), plus(retired, nodes), minus(returned, nodes));
    }

    /** With nodes whose shard was never formed. */
    Membership giveBack(Collection<NodeId> nodes) {
        return new Membership(joining, retired, plus(returned, minus(new TreeSet<>(nodes), retired)));
    }

    /** Nodes that have left their shards: each is to be empty and to know nobody for as long as it is in none. */
    public Stream<NodeId> outside() {
        return Stream.concat(retired.stream(), returned.stream());
    }

    private static NavigableSet<NodeId> plus(NavigableSet<NodeId> set, Collection<NodeId> more) {
        NavigableSet<NodeId> next = new TreeSet<>(set);
        next.addAll(more);
        return next;
    }

    private static NavigableSet<NodeId> minus(NavigableSet<NodeId> set, Collection<NodeId> gone) {
        NavigableSet<NodeId> next = new TreeSet<>(set);
        next.removeAll(gone);
        return next;
    }
}

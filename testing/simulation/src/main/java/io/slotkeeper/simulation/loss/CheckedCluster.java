package io.slotkeeper.simulation.loss;

import io.slotkeeper.simulation.redis.FakeNode;
import java.util.Collection;

/** The view of the simulated cluster that the loss checks need. */
public interface CheckedCluster {
    /** Returns the virtual time. */
    long nanos();

    Collection<FakeNode> nodes();

    /** Returns the ID of the node's shard in the committed map; empty for a node that is not in the map. */
    String shardOf(FakeNode node);

    String nameOf(FakeNode node);

    /** Returns whether the servers support functions, in which agents store the replication history. */
    boolean storesHistory();

    /** Returns whether the shard had no slots in the committed map at any time since {@code nanos}. */
    boolean hadNoSlotsSince(String shard, long nanos);

    /** Returns whether a node of the group has started since {@code nanos}, while Slotkeeper did not manage it. */
    boolean restartedUnmanagedSince(String group, long nanos);

    /** Records that an exemption has applied. */
    void exempt(Exemption exemption);
}

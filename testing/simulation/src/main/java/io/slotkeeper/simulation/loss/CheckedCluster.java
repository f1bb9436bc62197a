package io.slotkeeper.simulation.loss;

import io.slotkeeper.simulation.redis.FakeNode;
import java.util.Collection;

/** What the loss checks need to know about the simulated cluster. */
public interface CheckedCluster {
    /** The virtual time. */
    long nanos();

    Collection<FakeNode> nodes();

    /** The id of the node's shard in the committed map; empty for a node outside it. */
    String shardOf(FakeNode node);

    String nameOf(FakeNode node);

    /** Whether the servers have functions, in which agents store the lineage of the data. */
    boolean keepsLineage();

    /** Whether the committed map left the shard without slots at any time since then. */
    boolean hadNoSlotsSince(String shard, long nanos);

    /** Counts an exemption that has applied. */
    void exempt(Exemption exemption);
}

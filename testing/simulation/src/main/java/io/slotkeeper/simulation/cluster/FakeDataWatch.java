package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.lease.DataMemory;
import io.slotkeeper.core.lease.LineageNote;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.Optional;

/**
 * The part of a simulated agent that reads the replication history of its node, and stores it in the data of a primary.
 */
final class FakeDataWatch {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final DataMemory memory = new DataMemory();
    private long askedNanos = Long.MIN_VALUE / 2;
    private Write noted;

    FakeDataWatch(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    DataMemory memory() {
        return memory;
    }

    void ordered(GuardedOrder command) {
        memory.ordered(command.order(), command.guard().epoch());
    }

    /** Processes the result of a successful probe of the node. */
    void look(NodeView view) {
        memory.seen(view);
        long now = cluster.nanos();
        if (!memory.isDue(view, now - askedNanos)) {
            return;
        }
        askedNanos = now;
        FakeNode node = agent.node();
        boolean keepsNotes = cluster.redis().keepsNotes();
        if (read(view, keepsNotes ? Optional.of(node.lineage) : Optional.empty())) {
            noted = null;
        }
        if (keepsNotes
                && (node.data != noted || memory.isUnmarked())
                && DataMemory.mayNote(view)
                && cluster.redis().acceptsWrites(node)) {
            node.lineage = memory.next(view.replicationId(), view.offset());
            noted = node.data;
            cluster.redis().note(node, LineageNote.bytes(node.lineage));
            read(view, Optional.of(node.lineage));
        }
    }

    private boolean read(NodeView view, Optional<Lineage> lineage) {
        long now = cluster.nanos();
        long down = agent.node().linkDownNanos(now);
        DataReport report = new DataReport(
                agent.name(),
                view.runId(),
                view.replicationId(),
                lineage,
                (now - Math.max(0, agent.node().startedNanos)) / SECOND_NANOS,
                down < 0 ? -1 : down / SECOND_NANOS,
                agent.node().forkOffset(),
                agent.node().link.lockedOut && down >= 0 ? "the primary refuses its password" : "");
        boolean another = memory.newest()
                .filter(before -> !before.runId().equals(view.runId()))
                .isPresent();
        memory.told(report, view.offset());
        return another;
    }
}

package io.slotkeeper.core.migrate;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * Decides when a Valkey primary that stays fenced must clear its IMPORTING states.
 *
 * <p>Such a primary may be partitioned and replaced, and the slots may be migrated meanwhile. On its return it would
 * take them with the highest config epoch, and its successor would delete their keys.
 *
 * <p>This class reads no clock. Each agent has its own instance.
 */
public final class ImportExpiry {
    /**
     * Longer than the delay of a lease on a busy machine, and well below {@code cluster-node-timeout}, after which a
     * forgotten node introduces itself again.
     */
    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    private long waitingSince;

    public ImportExpiry(long now) {
        waitingSince = now;
    }

    /**
     * Returns whether the imports must be cleared now. Call it with every probe result. It returns true periodically
     * while the node stays fenced, because an attempt may fail.
     */
    public boolean pollDue(Optional<ReportedNodeState> nodeState, long now) {
        boolean atRisk = nodeState.filter(ImportExpiry::mayBeReplaced).isPresent();
        boolean due = atRisk && now - waitingSince >= TIMEOUT_NANOS;
        if (due || !atRisk) {
            waitingSince = now;
        }
        return due;
    }

    private static boolean mayBeReplaced(ReportedNodeState nodeState) {
        return nodeState.fenced() && nodeState.role() == NodeRole.PRIMARY && nodeState.mayBeValkey();
    }
}

package io.slotkeeper.core.migrate;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;

/**
 * When a primary of Valkey that stays fenced has to stop importing. It may be cut off and replaced, and the slots may move meanwhile. Back again
 * it would take them with the highest config epoch, and its successor would delete their keys. Reads no clock; belongs to one agent.
 */
public final class ImportExpiry {
    /** Longer than a lease is late on a busy machine; well below the node timeout, after which a forgotten node introduces itself. */
    private static final long PATIENCE_NANOS = 3_000_000_000L;

    private long waitingSince;

    public ImportExpiry(long now) {
        waitingSince = now;
    }

    /** To be asked with every view of the node. While the fence stays it is due again and again: an attempt may fail. */
    public boolean isDue(Optional<NodeView> view, long now) {
        boolean exposed = view.filter(ImportExpiry::mayBeReplaced).isPresent();
        boolean due = exposed && now - waitingSince >= PATIENCE_NANOS;
        if (due || !exposed) {
            waitingSince = now;
        }
        return due;
    }

    private static boolean mayBeReplaced(NodeView view) {
        return view.fenced() && view.role() == NodeRole.PRIMARY && view.mayBeValkey();
    }
}

package io.slotkeeper.core.context;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Nodes that this leader has had forgotten within the last minute. From Redis 7.2 on all nodes forget such a one again and again for so long,
 * and with it its slots and the marks that name it. Right after an introduction all looks well. Of other bans a leader knows
 * only the {@link ForgottenOwners}. Soft state of one leader.
 */
public final class ForgetBlacklist {
    /** Servers count the minute in whole seconds, and each that passes a ban on may round it up. */
    public static final long MILLIS = 65_000;

    private final Map<NodeId, Long> sinceNanos = new HashMap<>();

    /** A node has forgotten others. */
    void forgot(NodeView node, Stream<NodeId> others, Moment now) {
        sinceNanos.values().removeIf(since -> now.millisSince(since) >= MILLIS);
        if (node.spreadsBans()) {
            others.forEach(other -> sinceNanos.put(other, now.nanos()));
        }
    }

    boolean isBanned(NodeId node, Moment now) {
        Long since = sinceNanos.get(node);
        return since != null && now.millisSince(since) < MILLIS;
    }
}

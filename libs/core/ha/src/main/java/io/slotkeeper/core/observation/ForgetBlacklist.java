package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tracks the nodes that this leader has removed with {@code CLUSTER FORGET} within the last minute.
 *
 * <p>Since Redis 7.2, gossip spreads the blacklist entry. For that minute, all nodes repeatedly forget the node,
 * together with its slots and any IMPORTING or MIGRATING state that names it. The cluster looks healthy right after
 * each {@code CLUSTER MEET}. Blacklist entries that this leader did not cause are visible only through
 * {@link ForgottenOwners}.
 *
 * <p>This is in-memory state of one leadership.
 */
public final class ForgetBlacklist {
    /**
     * How long an entry lasts. Servers count the minute in whole seconds, and each server that gossips the entry may
     * round it up.
     */
    public static final long MILLIS = 65_000;

    private final Map<NodeId, Long> sinceNanos = new HashMap<>();

    /** Records that a node has forgotten other nodes. */
    public void onForgotten(ReportedNodeState node, Stream<NodeId> others, Moment now) {
        sinceNanos.values().removeIf(since -> now.millisSince(since) >= MILLIS);
        if (node.propagatesForget()) {
            others.forEach(other -> sinceNanos.put(other, now.nanos()));
        }
    }

    boolean isBlacklisted(NodeId node, Moment now) {
        Long since = sinceNanos.get(node);
        return since != null && now.millisSince(since) < MILLIS;
    }
}

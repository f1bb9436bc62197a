package io.slotkeeper.agent.command;

import io.slotkeeper.agent.node.WatchedNode;
import io.vertx.core.Future;

/** Knows whether the node may have been promoted by a takeover that the agent's view does not show yet. All on the agent's event loop. */
final class OpenTakeovers {
    private int unanswered;
    private boolean unverified;

    /** Tracks a takeover that was sent together with a probe. */
    <T> Future<T> track(Future<T> takeover, WatchedNode node) {
        unanswered++;
        return takeover.andThen(result -> {
            unanswered--;
            unverified = result.failed() || !node.isViewFresh();
        });
    }

    /** The node has answered a probe completely. */
    void onFreshView() {
        unverified = false;
    }

    boolean isAnyUnresolved() {
        return unanswered > 0 || unverified;
    }
}

package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.node.WatchedNode;
import io.vertx.core.Future;

/** Knows whether the node may have been promoted by a takeover that the agent's view does not show yet. All on the agent's event loop. */
public final class OpenTakeovers {
    private int unanswered;
    private boolean unverified;

    /** Tracks a takeover that was sent together with a probe. */
    public <T> Future<T> track(Future<T> takeover, WatchedNode node) {
        unanswered++;
        return takeover.andThen(result -> {
            unanswered--;
            unverified = result.failed() || !node.isViewFresh();
        });
    }

    /** The node has answered a probe completely. */
    public void onFreshView() {
        unverified = false;
    }

    public boolean isAnyUnresolved() {
        return unanswered > 0 || unverified;
    }
}

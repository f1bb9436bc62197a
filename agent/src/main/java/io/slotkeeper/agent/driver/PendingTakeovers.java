package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.node.WatchedNode;
import io.vertx.core.Future;

/**
 * Tracks whether a takeover may have promoted the node without the agent's view showing it yet. Runs on the agent's
 * event loop.
 */
public final class PendingTakeovers {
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

    /** Records that the node has answered a probe completely. */
    public void onFreshView() {
        unverified = false;
    }

    public boolean isAnyUnresolved() {
        return unanswered > 0 || unverified;
    }
}

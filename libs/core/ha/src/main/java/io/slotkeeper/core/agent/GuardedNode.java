package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * What a {@link NodeGuard} needs from its server, the server's host and the other agents. The server executes requests
 * in the order in which they were made. Callbacks run on the agent's thread.
 */
public interface GuardedNode {
    /** Returns what is known about the server. */
    NodeState state();

    /** Returns whether the last probe was answered completely. If not, another process may be answering by now. */
    boolean isViewFresh();

    /** Returns whether the server runs without cluster mode. */
    boolean isStandalone();

    /** Returns the ID under which the server's replicas know it. */
    NodeId idKnownToReplicas(ReportedNodeState nodeState);

    /** Returns whether the server has had a lease or all required settings, and has not been released since. */
    boolean isManaged();

    void setManaged(boolean managed);

    /** Fences the server, and reports whether it has confirmed that. */
    void fence(Consumer<Boolean> onResult);

    void liftFence(Runnable onFailure);

    /** Ends the server's {@code CLIENT PAUSE}. */
    void unpause(Runnable onFailure);

    /** Returns how many lease timers had expired at the last probe, since writes last resumed. */
    long expiredTimers();

    /**
     * Pauses writes indefinitely.
     *
     * @param counted whether the server counts this as an expired timer
     */
    void pauseWrites(boolean counted);

    /**
     * Reads the count of expired timers again. If it passes the test, ends the pause and deducts that count. The server is probed after the
     * result has been reported.
     */
    void resumeWrites(LongPredicate test, Consumer<Boolean> onResult);

    /** Ends the pause of a fenced server, and closes all client connections. The count of expired timers stays. */
    void dismissClients();

    /** Called when the leader needs a heartbeat at once. */
    void onTimersChanged();

    /** Asks another agent for a peer lease. There may be no reply. */
    void requestPeerLease(LeasePeer peer, PeerLeaseRequest request, Consumer<PeerLeaseReply> onReply);

    /** Receives each decision before it is executed, for the log. */
    void onDecision(LeaseEffect decision);
}

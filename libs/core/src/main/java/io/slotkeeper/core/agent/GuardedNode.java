package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.function.Consumer;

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

    /** Reports how long the process has run and has waited for a CPU, or {@link CpuTimes#UNKNOWN}. */
    void measureCpuWait(String runId, Consumer<CpuTimes> onResult);

    void kill(LeaseEffect.Kill kill);

    /** Asks another agent for a peer lease. There may be no reply. */
    void requestPeerLease(LeasePeer peer, PeerLeaseRequest request, Consumer<PeerLeaseReply> onReply);

    /** Receives each decision before it is executed, for the log. */
    void onDecision(LeaseEffect decision);
}

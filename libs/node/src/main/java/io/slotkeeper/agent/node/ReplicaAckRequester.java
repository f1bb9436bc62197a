package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a primary request an acknowledgement from its replicas early in each second, as long as its writes require
 * replicas.
 *
 * <p>The server measures replication lag in whole seconds of its wall clock, and replicas acknowledge slightly less
 * than once per second on their own. Occasionally a second passes without an acknowledgement, and a healthy primary
 * would reject writes. Runs on the agent's event loop.
 */
public final class ReplicaAckRequester {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaAckRequester.class);

    /**
     * Waits for more replicas than exist, because the server requests acknowledgements only if {@code WAIT} has to
     * block.
     */
    private static final RedisRequest REQUEST_ACKS = RedisRequest.of("WAIT", "255", "1");

    private final SideConnection node;
    private final NodeSettings settings;
    private Future<?> lastRequest = Future.succeededFuture();
    private long lastRequestSecond;

    public ReplicaAckRequester(SideConnection node, NodeSettings settings) {
        this.node = node;
        this.settings = settings;
    }

    /** Called after every probe, when the node's state may have changed. */
    public void onStateRead(NodeState state) {
        long second = System.currentTimeMillis() / 1000;
        boolean due = second != lastRequestSecond && lastRequest.isComplete() && state.process() == ProcessState.UP;
        if (due && state.nodeState().filter(this::needsAcks).isPresent()) {
            lastRequestSecond = second;
            lastRequest = node.run(REQUEST_ACKS)
                    .onFailure(e -> LOG.debug("Failed to request acknowledgements from the replicas", e));
        }
    }

    /** Returns whether the node must be probed in every second. */
    public boolean needsAcks(ReportedNodeState nodeState) {
        return nodeState.configured()
                && !nodeState.fenced()
                && nodeState.replicaRequirement().required() > 0
                && settings.hasStrictLag();
    }

    /** Closes the connection. */
    public Future<Void> stop() {
        return node.close();
    }
}

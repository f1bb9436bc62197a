package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes replicas acknowledge their offset sooner than they would by themselves. Runs on the agent's event loop. */
public final class AckRequester {
    private static final Logger LOG = LoggerFactory.getLogger(AckRequester.class);

    /**
     * Waits for more replicas than exist, because the server requests acknowledgements only if {@code WAIT} has to
     * block.
     */
    private static final RedisRequest REQUEST_ACKS = RedisRequest.of("WAIT", "255", "1");

    /** The server replies to its primary rather than to the caller, so no other command may share the connection. */
    private static final RedisRequest GETACK = RedisRequest.of("REPLCONF", "GETACK", "*");

    /** Limits the attempts, because an idle primary may have nothing to send. */
    private static final int MAX_PROBES = 100;

    private final SideConnection ofPrimary;
    private final NodeSettings settings;
    private Future<?> lastRequest = Future.succeededFuture();
    private long lastRequestSecond;

    private final SideConnection ofReplica;
    private boolean wasLinked;
    private long linkedAtOffset;
    private int probesLeft;

    public AckRequester(Vertx vertx, NodeOptions options, NodeSettings settings) {
        this.ofPrimary = new SideConnection(vertx, options);
        this.ofReplica = new SideConnection(vertx, options);
        this.settings = settings;
    }

    /** Called after every probe, when the node's state may have changed. */
    public void onStateRead(NodeState state) {
        requestOnPrimary(state);
        requestOnReplica(state);
    }

    /**
     * Makes a primary request an acknowledgement from its replicas early in each second, as long as its writes require
     * replicas.
     *
     * <p>The server measures replication lag in whole seconds of its wall clock, and replicas acknowledge slightly less
     * than once per second on their own. Occasionally a second passes without an acknowledgement, and a healthy primary
     * would reject writes.
     */
    private void requestOnPrimary(NodeState state) {
        long second = System.currentTimeMillis() / 1000;
        boolean due = second != lastRequestSecond && lastRequest.isComplete() && state.process() == ProcessState.UP;
        if (due && state.nodeState().filter(this::needsAcks).isPresent()) {
            lastRequestSecond = second;
            lastRequest = ofPrimary
                    .run(REQUEST_ACKS)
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

    /** Closes the connections. */
    public Future<Void> stop() {
        return ofPrimary.close().eventually(this::stopOnReplica);
    }

    /**
     * Makes a replica whose link has just come up send acknowledgements until its primary starts streaming.
     *
     * <p>After a full sync, the primary holds back all writes until the replica acknowledges, and ignores an
     * acknowledgement that arrives before the RDB child process has exited. The next regular acknowledgement comes up to a
     * second later, or much later from a busy replica. Both nodes report the link as up in the meantime, and a crash loses
     * those writes.
     */
    private void requestOnReplica(NodeState state) {
        Optional<ReportedNodeState> linked = state.nodeState()
                .filter(nodeState ->
                        state.process() == ProcessState.UP && nodeState.configured() && nodeState.linkUp());
        if (linked.isPresent() && !wasLinked) {
            linkedAtOffset = linked.get().offset();
            probesLeft = MAX_PROBES;
        }
        wasLinked = linked.isPresent();
        if (probesLeft == 0) {
            return;
        }
        probesLeft--;
        // Do not close the connection as soon as the link breaks: the failover needs the CPU then.
        if (probesLeft == 0
                || linked.filter(nodeState -> nodeState.offset() != linkedAtOffset)
                        .isPresent()) {
            stopOnReplica();
        } else if (linked.isPresent()) {
            ofReplica
                    .run(GETACK)
                    .onSuccess(refusal -> LOG.debug("The replica rejected REPLCONF GETACK: {}", refusal.error()));
        }
    }

    /** Closes the connection and stops requesting acknowledgements until the link comes up again. */
    private Future<Void> stopOnReplica() {
        probesLeft = 0;
        return ofReplica.close();
    }
}

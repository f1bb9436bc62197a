package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a replica whose link has just come up send acknowledgements until its primary starts streaming.
 *
 * <p>After a full sync, the primary holds back all writes until the replica acknowledges, and ignores an
 * acknowledgement that arrives before the RDB child process has exited. The next regular acknowledgement comes up to a
 * second later, or much later from a busy replica. Both nodes report the link as up in the meantime, and a crash loses
 * those writes. Runs on the agent's event loop.
 */
public final class InitialSyncAck {
    private static final Logger LOG = LoggerFactory.getLogger(InitialSyncAck.class);

    /** The server replies to its primary rather than to the caller, so no other command may share the connection. */
    private static final RedisRequest GETACK = RedisRequest.of("REPLCONF", "GETACK", "*");

    /** Limits the attempts, because an idle primary may have nothing to send. */
    private static final int MAX_PROBES = 100;

    private final SideConnection node;
    private boolean wasLinked;
    private long linkedAtOffset;
    private int probesLeft;

    public InitialSyncAck(SideConnection node) {
        this.node = node;
    }

    /** Called after every probe, when the node's state may have changed. */
    public void onStateRead(NodeState state) {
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
            stop();
        } else if (linked.isPresent()) {
            node.run(GETACK)
                    .onSuccess(refusal -> LOG.debug("The replica rejected REPLCONF GETACK: {}", refusal.error()));
        }
    }

    /** Closes the connection and stops requesting acknowledgements until the link comes up again. */
    public Future<Void> stop() {
        probesLeft = 0;
        return node.close();
    }
}

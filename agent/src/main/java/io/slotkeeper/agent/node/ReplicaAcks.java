package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a primary ask its replicas for an acknowledgement early in each second, while its writes need one. The server counts their lag in
 * whole seconds of its wall clock, and unasked they acknowledge a little less than once a second: now and then a second passes without,
 * and writes are refused though all is well. All on the agent's event loop.
 */
public final class ReplicaAcks {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaAcks.class);

    /** For more replicas than there are: the server asks only when it has to wait. */
    private static final Request ASK = NodeRequests.of("WAIT", "255", "1");

    private final SideConnection node;
    private final NodeSettings settings;
    private Future<?> asked = Future.succeededFuture();
    private long askedInSecond;

    public ReplicaAcks(SideConnection node, NodeSettings settings) {
        this.node = node;
        this.settings = settings;
    }

    /** The node's state may have changed; comes with every probe. */
    public void stateRead(NodeState state) {
        long second = System.currentTimeMillis() / 1000;
        boolean due = second != askedInSecond && asked.isComplete() && state.process() == ProcessState.UP;
        if (due && state.view().filter(this::needsThem).isPresent()) {
            askedInSecond = second;
            asked = node.run(ASK).onFailure(e -> LOG.debug("The replicas were not asked in this second", e));
        }
    }

    private boolean needsThem(NodeView view) {
        return view.configured() && !view.fenced() && view.redundancy().required() > 0 && settings.hasStrictLag();
    }

    /** Closes its connection. */
    public Future<Void> stop() {
        return node.close();
    }
}

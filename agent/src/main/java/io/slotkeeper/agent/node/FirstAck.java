package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a replica whose link has come up acknowledge until its primary sends something. After a full copy the primary holds back all writes
 * until an acknowledgement, and overlooks one that comes before the child that sent the copy has ended. Unasked, the next one comes up to
 * a second later, or far later from a busy replica; both call the link up meanwhile, and a crash loses those writes. All on the agent's
 * event loop.
 */
public final class FirstAck {
    private static final Logger LOG = LoggerFactory.getLogger(FirstAck.class);

    /** The server answers this to its primary and not to whoever asks, so nothing else may share the connection. */
    private static final Request ASK = NodeRequests.of("REPLCONF", "GETACK", "*");

    /** A primary that nobody writes to may have nothing to send. */
    private static final int MOST_PROBES = 100;

    private final SideConnection node;
    private boolean wasLinked;
    private long linkedAtOffset;
    private int probesLeft;

    public FirstAck(SideConnection node) {
        this.node = node;
    }

    /** The node's state may have changed; comes with every probe. */
    public void stateRead(NodeState state) {
        Optional<NodeView> linked =
                state.view().filter(view -> state.process() == ProcessState.UP && view.configured() && view.linkUp());
        if (linked.isPresent() && !wasLinked) {
            linkedAtOffset = linked.get().offset();
            probesLeft = MOST_PROBES;
        }
        wasLinked = linked.isPresent();
        if (probesLeft == 0) {
            return;
        }
        probesLeft--;
        // A link that breaks does not close the connection at once: the processor belongs to the failover then.
        if (probesLeft == 0
                || linked.filter(view -> view.offset() != linkedAtOffset).isPresent()) {
            stop();
        } else if (linked.isPresent()) {
            node.run(ASK).onSuccess(refusal -> LOG.debug("The replica does not acknowledge: {}", refusal.error()));
        }
    }

    /** Closes its connection, and asks no more until the next link. */
    public Future<Void> stop() {
        probesLeft = 0;
        return node.close();
    }
}

package io.slotkeeper.agent.command;

import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.lease.LineageNote;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import java.util.List;

/** Releases the node from management: stops guarding it, then restores its original settings. */
final class ReleaseHandler implements OrderHandler<Order.Release> {
    private final NodeWatch node;
    private final NodeSettings settings;
    private final Guardian guardian;
    private final ConfigureHandler configure;

    ReleaseHandler(NodeWatch node, NodeSettings settings, Guardian guardian, ConfigureHandler configure) {
        this.node = node;
        this.settings = settings;
        this.guardian = guardian;
        this.configure = configure;
    }

    @Override
    public Future<Outcome> handle(Order.Release order, Permit permit) {
        if (node.state().process() != ProcessState.GONE && !node.isViewFresh()) {
            return Future.succeededFuture(Outcome.failed("the node is not serving commands: BUSY or LOADING"));
        }
        boolean checked = guardian.mayFeed(permit.guard());
        boolean gone = node.state().process() == ProcessState.GONE;
        if (gone || checked) {
            guardian.released();
            settings.inCharge(false);
        }
        if (gone || !checked) {
            // A process that has started since the check may be empty, and its original settings would let it overwrite
            // its replicas.
            return Future.succeededFuture(
                    Outcome.failed("the node is down, or has restarted since the leader checked it"));
        }
        // Only this agent remembers the values that are not in the Raft log, such as passwords.
        return configure
                .restore()
                .compose(restored -> configure.put(order.former().settings()))
                .compose(put -> {
                    if (put.result() == Result.DONE) {
                        settings.forget();
                    }
                    // A replica rejects this command and receives the deletion from its primary.
                    return node.runAndRead(List.of(NodeRequests.of("FUNCTION", "DELETE", LineageNote.LIBRARY)))
                            .map(read -> put.read());
                });
    }
}

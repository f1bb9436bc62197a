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

/** Hands the node back: guards it no more, then gives it the settings back that it had before. */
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
            return Future.succeededFuture(Outcome.failed("the node does not serve: BUSY or LOADING"));
        }
        boolean checked = guardian.mayFeed(permit.guard());
        boolean gone = node.state().process() == ProcessState.GONE;
        if (gone || checked) {
            guardian.released();
            settings.inCharge(false);
        }
        if (gone || !checked) {
            // A process that has started since may be empty, and its former settings would let it overwrite its
            // replicas.
            return Future.succeededFuture(
                    Outcome.failed("the node is down, or has restarted since the leader checked it"));
        }
        // What the log does not hold, as passwords, only this agent remembers.
        return configure
                .restore()
                .compose(restored -> configure.put(order.former().settings()))
                .compose(put -> {
                    if (put.result() == Result.DONE) {
                        settings.forget();
                    }
                    // A replica refuses it, and hears of it from its primary.
                    return node.runAndRead(List.of(NodeRequests.of("FUNCTION", "DELETE", LineageNote.LIBRARY)))
                            .map(read -> put.read());
                });
    }
}

package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Permit;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.core.lease.HistoryMarker;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.vertx.core.Future;
import java.util.List;

/** Releases the node from management: stops guarding it, then restores its original settings. */
final class ReleaseHandler implements CommandHandler<AgentCommand.Release> {
    private final NodeWatch node;
    private final NodeSettings settings;
    private final WriteGuard writeGuard;
    private final ConfigureHandler configure;

    ReleaseHandler(NodeWatch node, NodeSettings settings, WriteGuard writeGuard, ConfigureHandler configure) {
        this.node = node;
        this.settings = settings;
        this.writeGuard = writeGuard;
        this.configure = configure;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Release command, Permit permit) {
        if (!node.state().mayBeDown() && !node.isViewFresh()) {
            return Future.succeededFuture(Outcome.failed("the node is not serving commands: BUSY or LOADING"));
        }
        boolean checked = writeGuard.mayAllowSync(permit.guard());
        boolean down = node.state().mayBeDown();
        if (down || checked) {
            writeGuard.onReleased();
            settings.managed(false);
        }
        if (down || !checked) {
            // A process that has started since the check may be empty, and its original settings would let it overwrite
            // its replicas.
            return Future.succeededFuture(
                    Outcome.failed("the node is down, or has restarted since the leader checked it"));
        }
        // Only this agent remembers the values that are not in the Raft log, such as passwords.
        return configure
                .restore()
                .compose(restored ->
                        configure.applyWithoutSaving(command.originalConfig().settings()))
                .compose(put -> {
                    if (put.result() == Result.DONE) {
                        settings.clear();
                    }
                    // A replica rejects this command and receives the deletion from its primary.
                    return node.runAndRefresh(List.of(NodeRequests.of("FUNCTION", "DELETE", HistoryMarker.LIBRARY)))
                            .map(read -> put.markFresh());
                });
    }
}

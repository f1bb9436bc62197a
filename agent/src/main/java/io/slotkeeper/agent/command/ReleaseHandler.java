package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.agent.HistoryMarker;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeRole;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Releases the node from management: stops guarding it, then restores its original settings. */
final class ReleaseHandler implements CommandHandler<AgentCommand.Release> {
    private final NodeWatch node;
    private final NodeSettings settings;
    private final NodeGuard nodeGuard;
    private final ConfigureHandler configure;

    ReleaseHandler(NodeWatch node, NodeSettings settings, NodeGuard nodeGuard, ConfigureHandler configure) {
        this.node = node;
        this.settings = settings;
        this.nodeGuard = nodeGuard;
        this.configure = configure;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Release command, Validity validity) {
        Optional<String> refusal = nodeGuard.tryRelease(validity.guard());
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failed(refusal.get()));
        }
        // The Raft log lacks the newest values.
        return configure
                .restore()
                .compose(restored -> configure.applyWithoutSaving(command.settings()))
                .compose(put -> {
                    if (put.result() == Result.DONE) {
                        settings.clear();
                    }
                    return node.runAndRefresh(deleteMarker()).map(read -> put.markFresh());
                });
    }

    /** A replica receives the deletion from its primary. If it is writable and has deleted the marker itself, that command fails. */
    private List<Request> deleteMarker() {
        boolean replica = node.state()
                .nodeState()
                .filter(state -> state.role() == NodeRole.REPLICA)
                .isPresent();
        return replica ? List.of() : List.of(NodeRequests.of("FUNCTION", "DELETE", HistoryMarker.LIBRARY));
    }
}

package io.slotkeeper.agent.command;

import io.slotkeeper.agent.boot.BootGuardKeeper;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.safety.HistoryMarker;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Releases the node from management: stops guarding it, then restores its original settings and config file. */
final class ReleaseHandler implements CommandHandler<AgentCommand.Release> {
    private final NodeWatch node;
    private final NodeSettings settings;
    private final NodeGuard nodeGuard;
    private final ConfigureHandler configure;
    private final BootGuardKeeper bootGuard;

    ReleaseHandler(
            NodeWatch node,
            NodeSettings settings,
            NodeGuard nodeGuard,
            ConfigureHandler configure,
            BootGuardKeeper bootGuard) {
        this.node = node;
        this.settings = settings;
        this.nodeGuard = nodeGuard;
        this.configure = configure;
        this.bootGuard = bootGuard;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Release command, Validity validity) {
        Optional<String> refusal = nodeGuard.tryRelease(validity.guard());
        if (refusal.isPresent()) {
            Outcome refused = Outcome.failed(refusal.get());
            return node.state().mayBeDown()
                    ? bootGuard.release(command.settings()).map(refused)
                    : Future.succeededFuture(refused);
        }
        // The Raft log lacks the newest values.
        return configure
                .restore()
                .compose(restored -> configure.applyWithoutSaving(command.settings()))
                .compose(put -> {
                    if (put.result() == Result.DONE) {
                        settings.clear();
                    }
                    return node.runAndRefresh(deleteMarker())
                            .compose(read -> bootGuard.release(command.settings()))
                            .map(put.markFresh());
                });
    }

    /** A replica receives the deletion from its primary. If it is writable and has deleted the marker itself, that command fails. */
    private List<RedisRequest> deleteMarker() {
        boolean replica = node.isReplica();
        return replica ? List.of() : List.of(RedisRequest.of("FUNCTION", "DELETE", HistoryMarker.LIBRARY));
    }
}

package io.slotkeeper.cli.process;

import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.coordinator.Coordinator;
import io.slotkeeper.coordinator.CoordinatorOptions;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.options.ShardLoss;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Starts the real coordinator and agents. */
public final class DefaultLauncher implements ProcessLauncher {
    /**
     * The system property for the number of JIT warm-up rounds. With 0, a coordinator needs half the CPU time to start,
     * but its first failovers are slower.
     */
    private static final String WARM_UP_ROUNDS = "slotkeeper.warm-up-rounds";

    @Override
    public Starting startCoordinator(CoordinatorSettings settings) {
        try {
            Coordinator.Start start = Coordinator.starting(options(settings));
            CompletableFuture<RunningPart> server = start.future()
                    .map(DefaultLauncher::part)
                    .toCompletionStage()
                    .toCompletableFuture();
            return new Starting(server, start.giveUp());
        } catch (IllegalArgumentException e) {
            return refused(e);
        }
    }

    @Override
    public Starting startAgent(AgentSettings settings) {
        return startAgents(List.of(settings));
    }

    @Override
    public Starting startAgents(List<AgentSettings> settings) {
        try {
            return new AgentGroup(settings).start();
        } catch (IllegalArgumentException e) {
            return refused(e);
        }
    }

    static CoordinatorOptions options(CoordinatorSettings settings) {
        CoordinatorSettings.Wanted wanted = settings.wanted();
        ControlOptions usual = ControlOptions.of(new ClusterSettings(wanted.shards(), wanted.replicas()));
        ControlOptions control = usual.withFailover(usual.failover()
                        .withMinIntervalMillis(wanted.failoverMinInterval().toMillis())
                        .withPromotePartitioned(wanted.silence().promotePartitioned()))
                .withWarmUpRounds(Integer.getInteger(WARM_UP_ROUNDS, usual.warmUpRounds()))
                .withAdopt(wanted.adopt())
                .withPolicies(new Policies(
                        wanted.silence().writeSafety(),
                        new ShardLoss(
                                wanted.loss().reassign(), wanted.loss().after().toMillis()),
                        wanted.nodes().foreignChange(),
                        wanted.nodes().spares(),
                        wanted.grouping()))
                .withMigration(wanted.migration())
                .withLeases(LeaseTiming.ofLease(wanted.silence().lease().toMillis()));
        return new CoordinatorOptions(
                settings.id(),
                settings.membership().host(),
                settings.ports().http(),
                settings.membership().clusterPort(),
                settings.membership().seeds(),
                settings.peers(),
                settings.dataDir(),
                settings.ports().bridge(),
                settings.ports().eventBus(),
                "",
                settings.replacement(),
                settings.keepWayBack(),
                settings.drills(),
                settings.access(),
                settings.membership().identity(ClusterRole.COORDINATOR),
                settings.topology(),
                settings.notifications(),
                control);
    }

    private static RunningPart part(Coordinator coordinator) {
        return new RunningPart() {
            @Override
            public CompletableFuture<Void> stop() {
                return coordinator.stop().toCompletionStage().toCompletableFuture();
            }

            @Override
            public CompletableFuture<String> ended() {
                return coordinator.ended().toCompletableFuture();
            }

            @Override
            public CompletableFuture<String> dismissed() {
                return coordinator.dismissed().toCompletionStage().toCompletableFuture();
            }
        };
    }

    private static Starting refused(IllegalArgumentException e) {
        return Starting.of(CompletableFuture.failedFuture(new CommandFailure(ExitCode.USAGE, e.getMessage(), e)));
    }
}

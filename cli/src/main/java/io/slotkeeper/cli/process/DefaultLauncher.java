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
    public StartingServer startCoordinator(CoordinatorSettings settings) {
        try {
            Coordinator.Start start = Coordinator.starting(options(settings));
            CompletableFuture<RunningServer> server = start.future()
                    .map(DefaultLauncher::asRunningServer)
                    .toCompletionStage()
                    .toCompletableFuture();
            return new StartingServer(server, start.cancel());
        } catch (IllegalArgumentException e) {
            return usageFailure(e);
        }
    }

    @Override
    public StartingServer startAgent(AgentSettings settings) {
        return startAgents(List.of(settings));
    }

    @Override
    public StartingServer startAgents(List<AgentSettings> settings) {
        try {
            return new AgentGroup(settings).start();
        } catch (IllegalArgumentException e) {
            return usageFailure(e);
        }
    }

    @Override
    public StartingServer startHostAgent(HostAgentSettings settings) {
        try {
            return new HostAgent(settings).start();
        } catch (IllegalArgumentException e) {
            return usageFailure(e);
        }
    }

    static CoordinatorOptions options(CoordinatorSettings settings) {
        CoordinatorSettings.ClusterSpec cluster = settings.cluster();
        ControlOptions sized = ControlOptions.of(new ClusterSettings(
                cluster.shards().orElse(CoordinatorSettings.ClusterSpec.DEFAULT_SHARDS), cluster.replicas()));
        ControlOptions defaults = cluster.shards().isPresent() ? sized : sized.withAnyMode();
        ControlOptions control = defaults.withFailover(defaults.failover()
                        .withMinIntervalMillis(cluster.failoverMinInterval().toMillis())
                        .withPromotePartitioned(cluster.fencing().promotePartitioned())
                        .withPreference(
                                cluster.preference().zone(),
                                cluster.preference().failbackAfter().toMillis()))
                .withWarmUpRounds(Integer.getInteger(WARM_UP_ROUNDS, defaults.warmUpRounds()))
                .withAdopt(cluster.adopt())
                .withPolicies(new Policies(
                        cluster.fencing().writeSafety(),
                        new ShardLoss(
                                cluster.shardLoss().reassign(),
                                cluster.shardLoss().after().toMillis()),
                        cluster.drift().foreignChange(),
                        cluster.drift().spares(),
                        cluster.grouping(),
                        cluster.fencing().uncleanRecovery(),
                        cluster.backupMaxAge().toMillis(),
                        cluster.shardLoss().disposable()))
                .withMigration(cluster.migration())
                .withLeaseMillis(cluster.fencing().lease().toMillis());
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
                settings.standbySite(),
                settings.replacement(),
                settings.drills(),
                settings.access(),
                settings.membership().identity(ClusterRole.COORDINATOR),
                settings.topology(),
                settings.notifications(),
                control,
                settings.clusterName());
    }

    private static RunningServer asRunningServer(Coordinator coordinator) {
        return new RunningServer() {
            @Override
            public CompletableFuture<Void> stop() {
                return coordinator.stop().toCompletionStage().toCompletableFuture();
            }

            @Override
            public CompletableFuture<String> ended() {
                return coordinator.failed().toCompletableFuture();
            }

            @Override
            public CompletableFuture<String> dismissed() {
                return coordinator.removed().toCompletionStage().toCompletableFuture();
            }
        };
    }

    private static StartingServer usageFailure(IllegalArgumentException e) {
        return StartingServer.of(CompletableFuture.failedFuture(new CommandFailure(ExitCode.USAGE, e.getMessage(), e)));
    }
}

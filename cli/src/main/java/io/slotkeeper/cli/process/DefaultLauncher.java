package io.slotkeeper.cli.process;

import io.slotkeeper.agent.Agent;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.coordinator.Coordinator;
import io.slotkeeper.coordinator.CoordinatorOptions;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts the real coordinator and agents. */
public final class DefaultLauncher implements ProcessLauncher {
    @Override
    public StartingServer startCoordinator(CoordinatorOptions options) {
        Coordinator.Start start = Coordinator.starting(options);
        return StartingServer.of(start.future().map(DefaultLauncher::asRunningServer), start.cancel());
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

    @Override
    public StartingServer startAgents(BusOptions member, List<AgentOptions> agents) {
        member.identity().ifPresent(ClusterIdentity::watch);
        return StartingServer.of(
                HazelcastBus.start(member).compose(bus -> new AgentGroup(bus, member.identity()).start(agents)),
                () -> {});
    }

    /** The agents that share a Hazelcast member. */
    private static final class AgentGroup implements RunningServer {
        private final ClusterBus bus;
        private final Optional<ClusterIdentity> identity;
        private final List<Agent> agents = new ArrayList<>();
        private final CompletableFuture<String> ended = new CompletableFuture<>();

        AgentGroup(ClusterBus bus, Optional<ClusterIdentity> identity) {
            this.bus = bus;
            this.identity = identity;
        }

        Future<RunningServer> start(List<AgentOptions> options) {
            for (AgentOptions each : options) {
                Agent agent = new Agent(bus.vertx(), bus.transport(), each);
                agent.dismissed()
                        .onSuccess(dismissal -> ended.complete("Agent " + each.name() + " was dismissed by the leader: "
                                + dismissal.text() + " [" + dismissal.code() + "]"));
                agents.add(agent);
            }
            return Future.all(agents.stream().map(Agent::start).toList())
                    .<RunningServer>map(this)
                    .recover(failure -> bus.close().transform(_ -> Future.failedFuture(failure)));
        }

        @Override
        public CompletableFuture<Void> stop() {
            return Future.join(agents.stream().map(Agent::stop).toList())
                    .transform(stopped -> bus.close())
                    .onComplete(left -> identity.ifPresent(ClusterIdentity::close))
                    .toCompletionStage()
                    .toCompletableFuture();
        }

        @Override
        public CompletableFuture<String> ended() {
            return ended;
        }
    }
}

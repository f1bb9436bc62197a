package io.slotkeeper.cli.process;

import io.slotkeeper.agent.Agent;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The agents of this process. They share one Hazelcast member, which is named after the first agent. */
final class AgentGroup implements RunningServer {
    private final Optional<ClusterIdentity> identity;
    private final List<AgentOptions> options;
    private final BusOptions busOptions;
    private final List<Agent> agents = new ArrayList<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile ClusterBus bus;

    /**
     * Validates the settings without starting anything.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    AgentGroup(List<AgentSettings> settings) {
        AgentSettings first = settings.get(0);
        this.identity = first.membership().identity(ClusterRole.AGENT);
        this.options = settings.stream().map(each -> each.options(identity)).toList();
        this.busOptions = first.membership().agentBus(first.name(), first.zone(), identity);
    }

    /** Starts the agents, which discover the coordinators on their own. */
    StartingServer start() {
        identity.ifPresent(ClusterIdentity::watch);
        return StartingServer.of(HazelcastBus.start(busOptions)
                .compose(this::startOn)
                .<RunningServer>map(this)
                .toCompletionStage()
                .toCompletableFuture());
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

    private Future<Void> startOn(ClusterBus joined) {
        bus = joined;
        for (AgentOptions each : options) {
            Agent agent = new Agent(joined.vertx(), joined.transport(), each);
            agent.dismissed()
                    .onSuccess(dismissal -> ended.complete("Agent " + each.name() + " was dismissed by the leader: "
                            + dismissal.text() + " [" + dismissal.code() + "]"));
            agents.add(agent);
        }
        return Future.all(agents.stream().map(Agent::start).toList())
                .<Void>mapEmpty()
                .recover(failure -> closeAndFail(joined, failure));
    }

    private static Future<Void> closeAndFail(ClusterBus joined, Throwable failure) {
        return joined.close().transform(closed -> Future.failedFuture(failure));
    }
}

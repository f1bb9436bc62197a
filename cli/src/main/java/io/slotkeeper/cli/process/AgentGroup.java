package io.slotkeeper.cli.process;

import io.slotkeeper.agent.Agent;
import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentTiming;
import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.OutsideAddress;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.Secret;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.commandline.RedisAccess;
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
        this.options = settings.stream().map(this::options).toList();
        this.busOptions = new BusOptions(
                new BusMember(first.name(), BusMember.Role.AGENT, first.zone()),
                first.membership().host(),
                first.membership().clusterPort(),
                first.membership().seeds(),
                Optional.empty(),
                0,
                identity);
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

    private AgentOptions options(AgentSettings settings) {
        AgentTiming timing = AgentTiming.defaults()
                .withHangTimeouts(
                        settings.hangTimeouts().after(), settings.hangTimeouts().busyAfter());
        return new AgentOptions(
                settings.name(),
                RedisAddress.parse(settings.node().redis()),
                settings.node().announce().map(AgentGroup::announce),
                settings.node()
                        .outsideFile()
                        .map(OutsideAddress::from)
                        .or(() -> settings.node().outside().map(OutsideAddress::of))
                        .orElse(OutsideAddress.NONE),
                settings.zone(),
                credentials(settings.node().access()),
                settings.node().tls(),
                timing,
                new AgentEndpoints(
                        settings.membership().host(),
                        settings.ports().http(),
                        settings.ports().peerLease(),
                        settings.ports().migration(),
                        settings.access(),
                        identity),
                settings.drills(),
                settings.group(),
                settings.roleHook(),
                settings.priority(),
                settings.renamed(),
                settings.lostWrites());
    }

    private static Optional<Credentials> credentials(RedisAccess access) {
        return access.password().map(present -> new Credentials(access.user(), Secret.from(access::currentPassword)));
    }

    /** Parses {@code host:port} or {@code host:port@busport}. */
    private static AgentOptions.Announce announce(String text) {
        int at = text.lastIndexOf('@');
        RedisAddress address = RedisAddress.parse(at < 0 ? text : text.substring(0, at));
        String busPort = at < 0 ? "0" : text.substring(at + 1);
        if (address.isUnix() || !busPort.matches("\\d{1,5}")) {
            throw new IllegalArgumentException(
                    "--announce '" + text + "' is not an address: use HOST:PORT or HOST:PORT@BUSPORT");
        }
        return new AgentOptions.Announce(address.host(), address.port(), Integer.parseInt(busPort));
    }
}

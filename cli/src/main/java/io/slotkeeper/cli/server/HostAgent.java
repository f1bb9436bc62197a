package io.slotkeeper.cli.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.slotkeeper.agent.Agent;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentProcess;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.VertxConfiguration;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.cli.process.RunningServer;
import io.slotkeeper.cli.process.StartingServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.Marker;

/**
 * Runs one agent for each server of a host, with one Hazelcast member and one connection to each coordinator.
 *
 * <pre>
 * a server's settings                      its agent
 * appear                                   is started
 * change                                   is restarted; if they are invalid, it keeps the former ones
 * disappear                                is stopped
 * cannot be listed                         runs on
 * </pre>
 *
 * <p>An agent that cannot start, or that the leader dismisses, is tried again later and affects no other. The agents of groups share the event
 * loop of the connections. Any other agent has its own, because a slot migration keeps it busy.
 */
final class HostAgent implements RunningServer {
    private static final Logger LOG = LoggerFactory.getLogger(HostAgent.class);
    private static final long POLL_MILLIS = 500;
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final long STEP_TIMEOUT_SECONDS = 10;

    private final BusOptions member;
    private final ServerFiles servers;
    private final AgentProcess process;

    /** The only thread that uses the fields below. */
    private final ScheduledExecutorService manager = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("servers").daemon().factory());

    private final Map<String, Running> running = new HashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private boolean unlisted;
    private ClusterBus bus;
    private volatile boolean stopping;

    /** @param ownVertx the instance that only this agent uses */
    private record Running(String version, Agent agent, Future<Void> started, Optional<Vertx> ownVertx) {
        Future<Void> stop() {
            return started.transform(_ -> agent.stop())
                    .eventually(() -> ownVertx.map(Vertx::close).orElseGet(Future::succeededFuture));
        }

        Optional<String> problem() {
            return started.failed()
                    ? Optional.of("cannot start: " + started.cause().getMessage())
                    : Optional.ofNullable(agent.dismissed().result())
                            .map(why -> "was dismissed by the leader: " + why.text() + " [" + why.code() + "]");
        }
    }

    private record Failure(String version, String problem, long nanos) {
        boolean delays(String nextVersion) {
            return version.equals(nextVersion) && System.nanoTime() - nanos < RETRY_INTERVAL.toNanos();
        }
    }

    HostAgent(BusOptions member, ServerFiles servers) {
        this.member = member;
        this.servers = servers;
        this.process = new AgentProcess(Optional.of(member.self().name()));
    }

    StartingServer start() {
        servers.versions();
        member.identity().ifPresent(ClusterIdentity::watch);
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            logback.addTurboFilter(new AgentLogField());
        }
        Future<RunningServer> joining = HazelcastBus.start(member).map(joined -> {
            bus = joined;
            var _ = manager.scheduleWithFixedDelay(this::reconcile, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
            return this;
        });
        return StartingServer.of(joining, () -> {});
    }

    @Override
    public CompletableFuture<Void> stop() {
        stopping = true;
        return CompletableFuture.supplyAsync(
                        () -> running.values().stream().map(Running::stop).toList(), manager)
                .thenCompose(agents ->
                        Future.join(agents).transform(_ -> bus.close()).toCompletionStage())
                .whenComplete((_, _) -> {
                    manager.shutdown();
                    member.identity().ifPresent(ClusterIdentity::close);
                });
    }

    private void reconcile() {
        Map<String, String> versions;
        try {
            versions = servers.versions();
            unlisted = false;
        } catch (RuntimeException e) {
            if (!unlisted) {
                LOG.warn("{} The agents run on.", e.getMessage());
            }
            unlisted = true;
            return;
        }
        process.setServers(versions.size());
        failures.keySet().retainAll(versions.keySet());
        for (String name : List.copyOf(running.keySet())) {
            if (!versions.containsKey(name)) {
                stopAgent(name);
                LOG.info("Agent {} has stopped, because its file was removed.", name);
            }
        }
        versions.forEach(this::reconcile);
    }

    private void reconcile(String name, String version) {
        Optional<Running> current = Optional.ofNullable(running.get(name));
        Optional<String> problem = current.flatMap(Running::problem);
        if (problem.isPresent()) {
            stopAgent(name);
            onFailure(name, current.get().version, problem.get());
        } else if (!stopping
                && current.filter(agent -> agent.version.equals(version)).isEmpty()
                && !(failures.containsKey(name) && failures.get(name).delays(version))) {
            try {
                startAgent(name, version, servers.read(name));
            } catch (RuntimeException e) {
                onFailure(
                        name,
                        version,
                        (current.isPresent() ? "keeps its former settings: " : "cannot start: ") + e.getMessage());
            }
        }
    }

    private void startAgent(String name, String version, AgentOptions options) {
        stopAgent(name);
        Optional<Vertx> own =
                options.group().isPresent() ? Optional.empty() : Optional.of(VertxConfiguration.newAgentInstance());
        Agent agent = new Agent(own.orElse(bus.vertx()), bus.transport(), options, process);
        Future<Void> started =
                agent.start().onSuccess(_ -> LOG.info("Agent {} runs for the server at {}.", name, options.redis()));
        running.put(name, new Running(version, agent, started, own));
        // One start at a time, so that the running agents get their turns on the event loop.
        awaitEnd(started);
    }

    private void stopAgent(String name) {
        Optional.ofNullable(running.remove(name)).map(Running::stop).ifPresent(HostAgent::awaitEnd);
    }

    private void onFailure(String name, String version, String problem) {
        Failure before = failures.put(name, new Failure(version, problem, System.nanoTime()));
        if (before == null || !before.problem.equals(problem) || !before.version.equals(version)) {
            LOG.error("Agent {} {}", name, problem);
        }
    }

    private static void awaitEnd(Future<Void> step) {
        try {
            step.otherwiseEmpty().await(STEP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            LOG.warn("An agent has not started or stopped within {} s.", STEP_TIMEOUT_SECONDS);
        }
    }

    /** Names the agent in each line that it logs. Agents share threads, so the field is set just before each line. */
    private static final class AgentLogField extends TurboFilter {
        @Override
        public FilterReply decide(
                Marker marker,
                ch.qos.logback.classic.Logger logger,
                Level level,
                String format,
                Object[] arguments,
                Throwable failure) {
            if (level.isGreaterOrEqual(logger.getEffectiveLevel())) {
                MDC.put("node", Agent.current().orElse(""));
            }
            return FilterReply.NEUTRAL;
        }
    }
}

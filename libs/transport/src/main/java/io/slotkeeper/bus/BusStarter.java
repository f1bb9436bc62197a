package io.slotkeeper.bus;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.micrometer.MicrometerMetricsFactory;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the components that a process needs to communicate with the others.
 *
 * <ul>
 *   <li>A coordinator accepts control connections and connects to the other coordinators. It is a Hazelcast data
 *       member. Unless mutual TLS is configured, it runs a clustered Vert.x for applications.
 *   <li>An agent connects to the coordinators. It is a Hazelcast lite member whenever a coordinator is available.
 * </ul>
 */
final class BusStarter {
    private static final Logger LOG = LoggerFactory.getLogger(BusStarter.class);
    private static final long LEAVE_TIMEOUT_MILLIS = 2000;
    /** How long to retry joining after the first failure. Hazelcast abandons a merge after 30 s. */
    private static final long JOIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(40);

    private static final long RETRY_DELAY_MILLIS = 500;

    private final BusOptions options;
    private final MemberWatch membership = new MemberWatch();
    private volatile List<InetSocketAddress> seeds = List.of();

    BusStarter(BusOptions options) {
        this.options = options;
    }

    /** Starts the bus and completes the promise. Blocks until the bus is usable or has failed. */
    void run(Promise<ClusterBus> promise) {
        try {
            // This also waits for the first lookups, so that the first connections need no retry.
            options.seeds().forEach(HostAddress::parse);
            seeds = options.seeds().stream().map(HostAddress::split).toList();
            HostAddress.requireFree(options.host(), options.port());
            promise.complete(options.self().role() == BusMember.Role.COORDINATOR ? startCoordinator() : startAgent());
        } catch (RuntimeException | ExecutionException | InterruptedException e) {
            promise.fail(e);
        }
    }

    private ClusterBus startAgent() {
        Vertx vertx = VertxConfiguration.newAgentInstance();
        ConnectionManager connections = new ConnectionManager(vertx, options.identity());
        connections.dial(this::coordinatorAddresses);
        LiteMember member = LiteMember.start(options, membership);
        return new HazelcastBus(vertx, connections, membership, () -> {
            // Limit the wait: a join cannot be interrupted, and may be waiting for a coordinator that does not respond.
            return TimeLimit.within(vertx, LEAVE_TIMEOUT_MILLIS, member.leave()).eventually(vertx::close);
        });
    }

    /**
     * Starts a coordinator's bus. The control connections share their event loop only with the control loop, so no
     * application, REST request or slot map update can delay a heartbeat.
     */
    private ClusterBus startCoordinator() throws ExecutionException, InterruptedException {
        Vertx controlVertx = Vertx.vertx(VertxConfiguration.ofControlConnections());
        try {
            ConnectionManager connections = new ConnectionManager(controlVertx, options.identity());
            int preferredPort = ConnectionManager.controlPortFor(options.port());
            int port = await(connections.listen(options.host(), preferredPort));
            if (port != preferredPort) {
                LOG.warn(
                        "The control port {}:{} is already in use. Agents and"
                                + " coordinators reach this coordinator on port {} instead.",
                        options.host(),
                        preferredPort,
                        port);
            }
            Config config = HazelcastConfiguration.of(options);
            config.getMemberAttributeConfig()
                    .setAttribute(
                            AddressNames.MEMBER_CONNECT_ADDRESS, HostAddress.numeric(options.host()) + ":" + port);
            Joined joined = join(config);
            connections.dial(this::coordinatorAddresses);
            SplitBrainMerger merger = SplitBrainMerger.start(connections, joined.member());
            return new HazelcastBus(joined.vertx(), connections, membership, () -> {
                merger.stop();
                return joined.leave().get().eventually(controlVertx::close);
            });
        } catch (RuntimeException | ExecutionException | InterruptedException e) {
            controlVertx.close();
            throw e;
        }
    }

    /** A member that has joined, and the action that makes it leave. */
    private record Joined(Vertx vertx, HazelcastInstance member, Supplier<Future<Void>> leave) {}

    /**
     * Joins the cluster, with retries. Hazelcast clusters accept no new member while they merge after a split-brain,
     * and Hazelcast fails a process that tries to join at that moment. It also fails the start of the event bus while many
     * members join or leave.
     */
    private Joined join(Config config) throws ExecutionException, InterruptedException {
        OptionalLong firstFailure = OptionalLong.empty();
        while (true) {
            try {
                return options.identity().isEmpty() ? joinWithClusteredEventBus(config) : joinWithMutualTls(config);
            } catch (IllegalStateException | HazelcastException e) {
                firstFailure = OptionalLong.of(firstFailure.orElseGet(System::nanoTime));
                if (System.nanoTime() - firstFailure.getAsLong() > JOIN_TIMEOUT_NANOS) {
                    throw e;
                }
                LOG.info(
                        "{} could not join the membership cluster yet and is retrying: {}",
                        options.self().name(),
                        e.getMessage());
                // There is no notification when the merge completes, so poll.
                Thread.sleep(RETRY_DELAY_MILLIS);
            }
        }
    }

    private Joined joinWithClusteredEventBus(Config config) throws ExecutionException, InterruptedException {
        HazelcastInstance member = RepublishingClusterManager.startMember(config);
        try {
            Vertx vertx = await(build(VertxConfiguration.ofCoordinator(options))
                    .withClusterManager(new RepublishingClusterManager(member))
                    .buildClustered());
            HazelcastInternals.cancelIdleTasks(member);
            membership.track(member);
            return new Joined(vertx, member, vertx::close);
        } catch (ExecutionException | InterruptedException e) {
            member.getLifecycleService().terminate();
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e;
        }
    }

    private Joined joinWithMutualTls(Config config) {
        HazelcastInstance member = MemberFactory.start(config, options.identity());
        HazelcastInternals.cancelIdleTasks(member);
        membership.track(member);
        Vertx vertx = build(VertxConfiguration.ofCoordinator(options)).build();
        return new Joined(vertx, member, () -> {
            Promise<Void> left = Promise.promise();
            Thread leaving = new Thread(
                    () -> {
                        member.shutdown();
                        left.complete();
                    },
                    "leave-" + options.self().name());
            leaving.start();
            return vertx.close().eventually(left::future);
        });
    }

    private VertxBuilder build(VertxOptions vertx) {
        VertxBuilder builder = Vertx.builder();
        options.registry().ifPresent(registry -> {
            vertx.setMetricsOptions(VertxConfiguration.metrics(options.self().name()));
            builder.withMetrics(new MicrometerMetricsFactory(registry));
        });
        return builder.with(vertx);
    }

    /** Returns the control addresses of the coordinators that the seeds name or that membership has discovered. */
    private Set<SocketAddress> coordinatorAddresses() {
        Set<SocketAddress> all = new HashSet<>(membership.controlAddresses());
        for (InetSocketAddress seed : seeds) {
            // A name may stand for several coordinators, as that of a headless Kubernetes Service does.
            int port = ConnectionManager.controlPortFor(seed.getPort());
            HostNames.SYSTEM
                    .known(seed.getHostString())
                    .forEach(ip -> all.add(SocketAddress.inetSocketAddress(port, ip.getHostAddress())));
        }
        return all;
    }

    private static <T> T await(Future<T> future) throws ExecutionException, InterruptedException {
        return future.toCompletionStage().toCompletableFuture().get();
    }
}

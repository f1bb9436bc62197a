package io.slotkeeper.bus;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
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
 * Implements {@link ClusterBus} with the control connections, the Hazelcast member and the Vert.x instance of one process.
 *
 * <ul>
 *   <li>A coordinator accepts control connections and connects to the other coordinators. It is a Hazelcast data
 *       member. Unless mutual TLS is configured, it runs a clustered Vert.x for applications.
 *   <li>An agent connects to the coordinators. It is a Hazelcast lite member whenever a coordinator is available.
 * </ul>
 */
public final class HazelcastBus implements ClusterBus {
    static {
        // Hazelcast logs its first messages before it has read its configuration.
        if (System.getProperty("hazelcast.logging.type") == null) {
            System.setProperty("hazelcast.logging.type", "slf4j");
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(HazelcastBus.class);
    private static final long LEAVE_TIMEOUT_MILLIS = 2000;
    /** How long to retry joining after the first failure. Hazelcast abandons a merge after 30 s. */
    private static final long JOIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(40);

    private static final long RETRY_DELAY_MILLIS = 500;

    private final BusOptions options;
    private final MemberWatch membership = new MemberWatch();
    private volatile List<InetSocketAddress> seeds = List.of();

    // These are set once, before the start completes.
    private Vertx vertx;
    private ConnectionManager connections;
    private Supplier<Future<Void>> leave;

    private HazelcastBus(BusOptions options) {
        this.options = options;
    }

    /**
     * Joins the cluster on a new thread, and returns immediately.
     *
     * <p>Neither a coordinator nor an agent waits for other processes. An agent becomes a member as soon as a seed
     * responds, however long that takes, and joins again after losing all coordinators. Its control connections are
     * established independently of membership.
     *
     * @return a future that completes on the new thread when the bus is usable; it fails if
     *     the port is in use or an address is malformed
     */
    public static Future<ClusterBus> start(BusOptions options) {
        Promise<ClusterBus> promise = Promise.promise();
        Thread.ofPlatform()
                .name("bus-start-" + options.self().name())
                .start(() -> new HazelcastBus(options).run(promise));
        return promise.future();
    }

    /** Starts the bus and completes the promise. Blocks until the bus is usable or has failed. */
    private void run(Promise<ClusterBus> promise) {
        try {
            // This also waits for the first lookups, so that the first connections need no retry.
            options.seeds().forEach(HostAddress::parse);
            seeds = options.seeds().stream().map(HostAddress::split).toList();
            HostAddress.requireFree(options.host(), options.port());
            if (options.self().role() == BusMember.Role.COORDINATOR) {
                startCoordinator();
            } else {
                startAgent();
            }
            promise.complete(this);
        } catch (RuntimeException | ExecutionException | InterruptedException e) {
            promise.fail(e);
        }
    }

    private void startAgent() {
        vertx = VertxConfiguration.newAgentInstance();
        connections = new ConnectionManager(vertx, options.identity());
        connections.dial(this::coordinatorAddresses);
        LiteMember member = new LiteMember(options, membership);
        // Limit the wait: a join cannot be interrupted, and may be waiting for a coordinator that does not respond.
        leave = () ->
                TimeLimit.within(vertx, LEAVE_TIMEOUT_MILLIS, member.leave()).eventually(vertx::close);
    }

    /**
     * Starts a coordinator's bus. The control connections share their event loop only with the control loop, so no
     * application, REST request or slot map update can delay a heartbeat.
     */
    private void startCoordinator() throws ExecutionException, InterruptedException {
        Vertx controlVertx = Vertx.vertx(VertxConfiguration.ofControlConnections());
        try {
            connections = new ConnectionManager(controlVertx, options.identity());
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
            HazelcastInstance member = join(config);
            connections.dial(this::coordinatorAddresses);
            SplitBrainMerger merger = new SplitBrainMerger(controlVertx, transport(), member);
            leave = () -> {
                merger.stop();
                // A clustered Vert.x shuts its member down by itself.
                Future<Void> left = vertx.isClustered() ? Future.succeededFuture() : shutDown(member);
                return vertx.close().eventually(() -> left).eventually(controlVertx::close);
            };
        } catch (RuntimeException | ExecutionException | InterruptedException e) {
            controlVertx.close();
            throw e;
        }
    }

    /**
     * Joins the cluster, with retries. Hazelcast clusters accept no new member while they merge after a split-brain,
     * and Hazelcast fails a process that tries to join at that moment. It also fails the start of the event bus while many
     * members join or leave.
     */
    private HazelcastInstance join(Config config) throws ExecutionException, InterruptedException {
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

    private HazelcastInstance joinWithClusteredEventBus(Config config) throws ExecutionException, InterruptedException {
        HazelcastInstance member = RepublishingClusterManager.startMember(config);
        try {
            vertx = await(builder()
                    .withClusterManager(new RepublishingClusterManager(member))
                    .buildClustered());
            HazelcastInternals.cancelIdleTasks(member);
            membership.track(member);
            return member;
        } catch (ExecutionException | InterruptedException e) {
            member.getLifecycleService().terminate();
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e;
        }
    }

    private HazelcastInstance joinWithMutualTls(Config config) {
        HazelcastInstance member = HazelcastInternals.startMember(config, options.identity());
        HazelcastInternals.cancelIdleTasks(member);
        membership.track(member);
        vertx = builder().build();
        return member;
    }

    private Future<Void> shutDown(HazelcastInstance member) {
        Promise<Void> left = Promise.promise();
        Thread.ofPlatform().name("leave-" + options.self().name()).start(() -> {
            member.shutdown();
            left.complete();
        });
        return left.future();
    }

    private VertxBuilder builder() {
        VertxBuilder builder = Vertx.builder().with(VertxConfiguration.ofCoordinator(options));
        options.registry().map(MicrometerMetricsFactory::new).ifPresent(builder::withMetrics);
        return builder;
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

    @Override
    public Vertx vertx() {
        return vertx;
    }

    @Override
    public boolean isEventBusShared() {
        return vertx.isClustered();
    }

    @Override
    public MessageTransport transport() {
        return connections.transport();
    }

    @Override
    public Vertx controlVertx() {
        return connections.vertx();
    }

    @Override
    public MemberRegistry membership() {
        return membership;
    }

    @Override
    public Future<Void> close() {
        return connections.close().transform(closed -> leave.get());
    }
}

package io.slotkeeper.bus;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.slotkeeper.bus.line.LineStation;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.micrometer.MicrometerMetricsFactory;
import java.util.HashSet;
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
final class BusStart {
    private static final Logger LOG = LoggerFactory.getLogger(BusStart.class);
    private static final long LEAVE_MILLIS = 2000;
    /** How long to retry joining. Hazelcast abandons a merge after 30 s. */
    private static final long MERGE_NANOS = TimeUnit.SECONDS.toNanos(40);

    private static final long PAUSE_MILLIS = 500;

    private final BusOptions options;
    private final MemberWatch membership = new MemberWatch();

    BusStart(BusOptions options) {
        this.options = options;
    }

    /** Starts the bus and completes the promise. Blocks until the bus is usable or has failed. */
    void run(Promise<ClusterBus> promise) {
        try {
            options.seeds().forEach(HostAddress::parse);
            HostAddress.requireFree(options.host(), options.port());
            SeedFinder seeds = SeedFinder.begin(options.seeds());
            promise.future().onFailure(e -> seeds.end());
            promise.complete(options.self().role() == BusMember.Role.COORDINATOR ? coordinator(seeds) : agent(seeds));
        } catch (RuntimeException | ExecutionException | InterruptedException e) {
            promise.fail(e);
        }
    }

    private ClusterBus agent(SeedFinder seeds) {
        Vertx vertx = build(VertxConfiguration.ofAgent()).build();
        LineStation station = new LineStation(vertx, options.identity());
        station.dial(() -> coordinators(seeds));
        LiteMember member = LiteMember.begin(options, membership);
        return new HazelcastBus(vertx, station, membership, () -> {
            seeds.end();
            // Limit the wait: a join cannot be interrupted, and may be waiting for a coordinator that does not respond.
            return TimeLimit.within(vertx, LEAVE_MILLIS, member.leave()).eventually(vertx::close);
        });
    }

    /**
     * Starts a coordinator's bus. The control connections share their event loop only with the control loop, so no
     * application, REST request or slot map update can delay a heartbeat.
     */
    private ClusterBus coordinator(SeedFinder seeds) throws ExecutionException, InterruptedException {
        Vertx carrier = Vertx.vertx(VertxConfiguration.ofLines());
        try {
            LineStation station = new LineStation(carrier, options.identity());
            int wish = LineStation.portFor(options.port());
            int port = await(station.listen(options.host(), wish));
            if (port != wish) {
                LOG.warn(
                        "The control port {}:{} is already in use. Agents and"
                                + " coordinators reach this coordinator on port {} instead.",
                        options.host(),
                        wish,
                        port);
            }
            Config config = HazelcastConfiguration.of(options);
            config.getMemberAttributeConfig()
                    .setAttribute(AddressNames.MEMBER_LINES, HostAddress.numeric(options.host()) + ":" + port);
            Joined joined = join(config);
            station.dial(() -> coordinators(seeds));
            Reunion reunion = Reunion.begin(station, joined.member());
            return new HazelcastBus(joined.vertx(), station, membership, () -> {
                seeds.end();
                reunion.end();
                return joined.leave().get().eventually(carrier::close);
            });
        } catch (RuntimeException | ExecutionException | InterruptedException e) {
            carrier.close();
            throw e;
        }
    }

    /** A member that has joined, and the action that makes it leave. */
    private record Joined(Vertx vertx, HazelcastInstance member, Supplier<Future<Void>> leave) {}

    /**
     * Joins the cluster, with retries. Hazelcast clusters accept no new member while they merge after a split-brain,
     * and Hazelcast fails a process that tries to join at that moment.
     */
    private Joined join(Config config) throws ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + MERGE_NANOS;
        while (true) {
            try {
                return options.identity().isEmpty() ? clustered(config) : guarded(config);
            } catch (IllegalStateException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                LOG.info(
                        "{} could not join the membership cluster yet and is retrying: {}",
                        options.self().name(),
                        e.getMessage());
                // There is no notification when the merge completes, so poll.
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    private Joined clustered(Config config) throws ExecutionException, InterruptedException {
        RepublishingClusterManager manager = new RepublishingClusterManager(config);
        try {
            Vertx vertx = await(build(VertxConfiguration.ofCoordinator(options))
                    .withClusterManager(manager)
                    .buildClustered());
            HazelcastInternals.endIdleWork(manager.getHazelcastInstance());
            membership.follow(manager.getHazelcastInstance());
            return new Joined(vertx, manager.getHazelcastInstance(), vertx::close);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IllegalStateException notTaken) {
                throw notTaken;
            }
            throw e;
        }
    }

    private Joined guarded(Config config) {
        HazelcastInstance member = MemberStart.run(config, options.identity());
        HazelcastInternals.endIdleWork(member);
        membership.follow(member);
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
    private Set<SocketAddress> coordinators(SeedFinder seeds) {
        Set<SocketAddress> all = new HashSet<>(membership.lines());
        all.addAll(seeds.lines());
        return all;
    }

    private static <T> T await(Future<T> future) throws ExecutionException, InterruptedException {
        return future.toCompletionStage().toCompletableFuture().get();
    }
}

package io.slotkeeper.bus;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an agent in the Hazelcast cluster as long as a coordinator is available. Through membership, the agent
 * discovers coordinators that are not among its seeds, and the coordinators learn when the agent's process has exited.
 *
 * <p>After losing all coordinators, the member probes the seeds ten times per second and joins the first one that
 * responds. Hazelcast would merge the two clusters by itself, but it first coordinates with all lite members over a
 * partition table whose owners are dead, which takes 11 to 30 s. So each member rejoins on its own, with the same steps
 * that Hazelcast's merge runs on each member.
 */
final class LiteMember {
    private static final Logger LOG = LoggerFactory.getLogger(LiteMember.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 500;
    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The check interval while a coordinator is a member. Any membership change ends the wait early. */
    private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final BusOptions options;
    private final MemberWatch membership;
    private final String name;
    private final Promise<Void> left = Promise.promise();
    private final Thread thread;
    private volatile boolean leaving;
    private boolean waitLogged;
    /** The last known coordinator addresses. They may differ from the configured seeds if coordinators have moved. */
    private Set<String> discoveredSeeds = Set.of();

    /** Starts the member on a new thread. */
    LiteMember(BusOptions options, MemberWatch membership) {
        this.options = options;
        this.membership = membership;
        this.name = options.self().name();
        this.thread = Thread.ofPlatform().daemon().name("member-" + name).unstarted(this::run);
        membership.onLeft(_ -> LockSupport.unpark(thread));
        membership.onJoined(_ -> LockSupport.unpark(thread));
        thread.start();
    }

    /** Leaves the cluster. The future completes when the port has been released. */
    Future<Void> leave() {
        leaving = true;
        LockSupport.unpark(thread);
        return left.future();
    }

    private void run() {
        Optional<HazelcastInstance> hazelcast = Optional.empty();
        while (!leaving) {
            long pause = RETRY_DELAY_NANOS;
            try {
                if (hazelcast.isEmpty()) {
                    hazelcast = seed().map(seed -> join());
                } else if (hasNoCoordinator(hazelcast.get())) {
                    Optional<String> seed = seed();
                    if (seed.isPresent()) {
                        HazelcastInternals.merge(hazelcast.get(), seed.get());
                        waitLogged = false;
                    }
                } else {
                    discoveredSeeds = membership.seeds();
                    pause = IDLE_CHECK_NANOS;
                }
            } catch (HazelcastInstanceNotActiveException e) {
                LOG.warn("{} has lost its cluster membership and is rejoining.", name, e);
                hazelcast = Optional.empty();
            } catch (RuntimeException e) {
                // The coordinator has died or merged with another cluster in the meantime.
                LOG.info("{} could not join the cluster and is retrying: {}", name, e.getMessage());
            }
            // There is no notification when a coordinator starts to accept members, so poll.
            LockSupport.parkNanos(pause);
        }
        hazelcast.ifPresent(instance -> instance.getLifecycleService().terminate());
        left.complete();
    }

    private HazelcastInstance join() {
        HazelcastInstance joined =
                HazelcastInternals.startMember(HazelcastConfiguration.of(options), options.identity());
        HazelcastInternals.cancelIdleTasks(joined);
        membership.track(joined);
        waitLogged = false;
        return joined;
    }

    /** Returns a seed that accepts connections, if there is one. */
    private Optional<String> seed() {
        Optional<String> seed = Stream.concat(options.seeds().stream(), discoveredSeeds.stream())
                .filter(s -> HostAddress.accepts(s, CONNECT_TIMEOUT_MILLIS))
                .findFirst();
        if (seed.isEmpty() && !waitLogged) {
            LOG.info("{} is waiting for a coordinator at {}.", name, options.seeds());
            waitLogged = true;
        }
        return seed;
    }

    private static boolean hasNoCoordinator(HazelcastInstance hazelcast) {
        return hazelcast.getCluster().getMembers().stream().allMatch(Member::isLiteMember);
    }
}

package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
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
 * Keeps an agent's process a member of the cluster while there is a coordinator. Membership finds coordinators that no seed names,
 * and tells them when the process is gone.
 *
 * <p>A member that has lost every coordinator looks at the seeds' ports ten times a second and joins the first that answers.
 * Hazelcast would merge the two clusters by itself, but only after agreeing on it with all lite members over a partition table
 * whose owners are dead: that took 11 to 30 s. So every member joins on its own, by the same steps that Hazelcast's merge runs on
 * each.
 */
final class LiteMember {
    private static final Logger LOG = LoggerFactory.getLogger(LiteMember.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 500;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** While a coordinator is a member too; whoever comes or leaves ends it. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final BusOptions options;
    private final MemberWatch membership;
    private final String name;
    private final Promise<Void> left = Promise.promise();
    private final Thread thread;
    private volatile boolean leaving;
    private boolean told;
    /** Where the coordinators were last: they may have moved since somebody wrote down the seeds. */
    private Set<String> found = Set.of();

    private LiteMember(BusOptions options, MemberWatch membership) {
        this.options = options;
        this.membership = membership;
        this.name = options.self().name();
        this.thread = new Thread(this::run, "member-" + name);
    }

    /** Begins on a thread of its own. */
    static LiteMember begin(BusOptions options, MemberWatch membership) {
        LiteMember member = new LiteMember(options, membership);
        membership.onLeft(gone -> LockSupport.unpark(member.thread));
        membership.onJoined(come -> LockSupport.unpark(member.thread));
        member.thread.setDaemon(true);
        member.thread.start();
        return member;
    }

    /** Leaves the cluster; done when the port is free again. */
    Future<Void> leave() {
        leaving = true;
        LockSupport.unpark(thread);
        return left.future();
    }

    private void run() {
        Optional<HazelcastInstance> hazelcast = Optional.empty();
        while (!leaving) {
            long pause = PAUSE_NANOS;
            try {
                if (hazelcast.isEmpty()) {
                    hazelcast = seed().map(seed -> join());
                } else if (isAlone(hazelcast.get())) {
                    Optional<String> seed = seed();
                    if (seed.isPresent()) {
                        rejoin(hazelcast.get(), seed.get());
                    }
                } else {
                    found = membership.seeds();
                    pause = REST_NANOS;
                }
            } catch (HazelcastInstanceNotActiveException e) {
                LOG.warn("{} has lost its membership and joins anew.", name, e);
                hazelcast = Optional.empty();
            } catch (RuntimeException e) {
                // The coordinator died or merged with others meanwhile.
                LOG.info("{} could not join the cluster and tries again: {}", name, e.getMessage());
            }
            // Only another look shows whether coordinators are there, and whether they take it in.
            LockSupport.parkNanos(pause);
        }
        hazelcast.ifPresent(instance -> instance.getLifecycleService().terminate());
        left.complete();
    }

    private HazelcastInstance join() {
        HazelcastInstance joined = MemberStart.run(HazelcastConfiguration.of(options), options.identity());
        HazelcastInternals.endIdleWork(joined);
        membership.follow(joined);
        told = false;
        return joined;
    }

    /** A seed that takes connections, if any does. */
    private Optional<String> seed() {
        Optional<String> seed = Stream.concat(options.seeds().stream(), found.stream())
                .filter(s -> HostAddress.accepts(s, CONNECT_TIMEOUT_MILLIS))
                .findFirst();
        if (seed.isEmpty() && !told) {
            LOG.info("{} waits for a coordinator at {}.", name, options.seeds());
            told = true;
        }
        return seed;
    }

    private static boolean isAlone(HazelcastInstance hazelcast) {
        return hazelcast.getCluster().getMembers().stream().allMatch(Member::isLiteMember);
    }

    private void rejoin(HazelcastInstance hazelcast, String seed) {
        HazelcastInternals.clusterService(hazelcast).merge(new Address(HostAddress.parse(seed)));
        told = false;
    }
}

package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import io.slotkeeper.bus.line.LineStation;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.core.protocol.AddressNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges a coordinator back into the main Hazelcast cluster after a split-brain that Hazelcast does not heal.
 *
 * <p>Hazelcast merges two clusters only if the oldest member of one has the oldest member of the other among its seeds.
 * The oldest member is often an agent, whose seeds lack the coordinators that were added later. Such a coordinator
 * would stay isolated after a network partition: no agent would connect to it, and it might still become the leader.
 *
 * <p>So the coordinators exchange a {@link Company} over their control connections, and a coordinator in the smaller
 * cluster joins the larger one. The class runs on the event loop of the control connections.
 */
final class Reunion {
    private static final Logger LOG = LoggerFactory.getLogger(Reunion.class);
    private static final long TELL_MILLIS = 2000;
    /**
     * How long a split must last before this coordinator merges. Member lists differ briefly whenever the oldest member
     * leaves.
     */
    private static final long APART_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LineStation station;
    private final HazelcastInstance member;
    /** The observed splits, keyed by the address of the coordinator that reports a larger cluster. */
    private final Map<String, Apart> apart = new HashMap<>();

    private Optional<Rhythm> telling = Optional.empty();
    private volatile boolean joining;
    private volatile boolean ended;

    private record Apart(long sinceNanos, long lastNanos) {}

    private Reunion(LineStation station, HazelcastInstance member) {
        this.station = station;
        this.member = member;
    }

    static Reunion begin(LineStation station, HazelcastInstance member) {
        Reunion reunion = new Reunion(station, member);
        station.vertx().runOnContext(v -> {
            station.lines().hear(AddressNames.COMPANY, message -> Company.decode(message)
                    .ifPresent(reunion::heard));
            reunion.telling = Optional.of(Rhythm.join(station.vertx(), TELL_MILLIS, reunion::tell));
        });
        return reunion;
    }

    /** Stops the merger. May be called from any thread. */
    void end() {
        ended = true;
    }

    private void tell() {
        if (ended) {
            telling.ifPresent(Rhythm::stop);
        }
        long now = System.nanoTime();
        apart.values().removeIf(each -> now - each.lastNanos() > APART_NANOS);
        own().ifPresent(own -> station.lines().send(AddressNames.COMPANY, own.encode()));
    }

    /** Returns the summary of the local cluster, or empty while a merge is in progress. */
    private Optional<Company> own() {
        boolean settled = !ended
                && !joining
                && member.getLifecycleService().isRunning()
                && member.getCluster().getClusterState() == ClusterState.ACTIVE;
        return settled ? Company.of(member.getCluster()) : Optional.empty();
    }

    private void heard(Company other) {
        if (own().filter(own -> own.yieldsTo(other)).isEmpty() || isMember(other.teller())) {
            apart.remove(other.teller());
            return;
        }
        long now = System.nanoTime();
        long since = apart.getOrDefault(other.teller(), new Apart(now, now)).sinceNanos();
        apart.put(other.teller(), new Apart(since, now));
        if (now - since > APART_NANOS) {
            apart.clear();
            joining = true;
            Thread thread = new Thread(() -> join(other.oldest()), "reunion");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private boolean isMember(String address) {
        return member.getCluster().getMembers().stream().map(Company::at).anyMatch(address::equals);
    }

    /**
     * Joins the other cluster with the steps that Hazelcast's merge runs on each member. Agents that are left behind
     * rejoin by themselves.
     */
    private void join(String oldest) {
        LOG.info("This coordinator is split from the main membership cluster and is rejoining it at {}.", oldest);
        try {
            HazelcastInternals.clusterService(member).merge(new Address(HostAddress.parse(oldest)));
        } catch (RuntimeException e) {
            LOG.warn("This coordinator could not rejoin the main membership cluster and will retry: {}", e.getMessage());
        } finally {
            joining = false;
        }
    }
}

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
 * Brings a coordinator back among the other members where Hazelcast does not. Two of its clusters merge only if the oldest member of one has that of
 * the other among its seeds. The oldest is often an agent, whose seeds lack the coordinators that were added later: such a one would stay alone
 * once it was cut off, no agent would dial it, and it might lead all the same. So coordinators tell each other over their lines whom they are with.
 * All on the event loop of the lines.
 */
final class Reunion {
    private static final Logger LOG = LoggerFactory.getLogger(Reunion.class);
    private static final long TELL_MILLIS = 2000;
    /** Lists of members differ for a moment whenever the oldest one leaves. */
    private static final long APART_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LineStation station;
    private final HazelcastInstance member;
    /** By the coordinator that tells of a larger company. */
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

    /** On any thread. */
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

    /** Empty while Hazelcast merges by itself. */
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

    /** By the steps that Hazelcast's merge runs on each member. Agents that are left behind follow by themselves. */
    private void join(String oldest) {
        LOG.info("This coordinator was apart from the other members, and joins them at {}.", oldest);
        try {
            HazelcastInternals.clusterService(member).merge(new Address(HostAddress.parse(oldest)));
        } catch (RuntimeException e) {
            LOG.warn("This coordinator could not join the other members, and tries again: {}", e.getMessage());
        } finally {
            joining = false;
        }
    }
}

package io.slotkeeper.bus;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event bus of applications, as coordinators carry it. They hold the subscriptions of all in shared maps, and so lose some when
 * several of them die at once; a member that merges also cleans up by a member list that may be old. So whoever is left publishes its
 * own subscriptions again some seconds after coordinators have come or gone. Agents are members, too, but have no part in this.
 * Called on Hazelcast's threads.
 */
final class RepublishingClusterManager extends HazelcastClusterManager {
    private static final Logger LOG = LoggerFactory.getLogger(RepublishingClusterManager.class);
    /** Until the member lists agree. */
    private static final List<Long> SETTLE_MILLIS = List.of(500L, 2_000L, 6_000L, 15_000L);

    private static final String VERTX_MEMBER = "__vertx.nodeId";

    private final AtomicLong changes = new AtomicLong();
    /** Whose subscribers Vert.x may have cached. */
    private final Set<String> askedFor = ConcurrentHashMap.newKeySet();

    private RegistrationListener registrations;
    private Vertx vertx;

    RepublishingClusterManager(Config config) {
        super(config);
    }

    @Override
    public void init(Vertx owner) {
        this.vertx = owner;
        super.init(owner);
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        this.registrations = listener;
        super.registrationListener(listener);
    }

    @Override
    public synchronized void memberAdded(MembershipEvent event) {
        if (hasEventBus(event.getMember())) {
            super.memberAdded(event);
            settle();
        }
    }

    @Override
    public synchronized void memberRemoved(MembershipEvent event) {
        if (hasEventBus(event.getMember())) {
            super.memberRemoved(event);
            settle();
        }
    }

    /** A merge holds the member's lifecycle lock and would wait for this object; who leaves takes the two in the other order. */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // For that reason.
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleState.MERGED) {
            republishSoon();
        }
    }

    private void republishSoon() {
        vertx.executeBlocking(this::republish, false).onFailure(e -> LOG.debug("Publishing again failed", e));
    }

    private static boolean hasEventBus(Member member) {
        return member.getAttribute(VERTX_MEMBER) != null;
    }

    /** A later change starts anew. */
    private void settle() {
        long current = changes.incrementAndGet();
        for (long delay : SETTLE_MILLIS) {
            vertx.setTimer(delay, timer -> {
                if (changes.get() == current) {
                    republishSoon();
                }
            });
        }
    }

    /** The superclass does after a merge of clusters just what is needed: drop who is gone, tell again who is here. */
    private Void republish() {
        if (getHazelcastInstance().getLifecycleService().isRunning() && getNodeInfo() != null) {
            super.stateChanged(new LifecycleEvent(LifecycleState.MERGED));
            forgetSubscribers();
        }
        return null;
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        askedFor.add(address);
        super.getRegistrations(address, promise);
    }

    /**
     * Vert.x 5.0 caches the subscribers of an address until it hears of a change, and does nothing when told that all are
     * lost. An application that subscribed before this member found it would never get a message.
     */
    private void forgetSubscribers() {
        for (String address : List.copyOf(askedFor)) {
            askedFor.remove(address);
            registrations.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
        }
    }
}

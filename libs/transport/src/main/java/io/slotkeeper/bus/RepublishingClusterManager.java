package io.slotkeeper.bus;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertx.core.Completable;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinators' cluster manager for the event bus that applications use. Hazelcast's threads call it.
 *
 * <p>The coordinators store all subscriptions in distributed maps, and lose some if several coordinators die at once. A
 * merging member may also remove subscriptions based on an outdated member list. So each remaining member publishes its
 * own subscriptions again a few seconds after a coordinator has joined or left. Agents are members too, but do not take
 * part in the event bus.
 */
final class RepublishingClusterManager extends HazelcastClusterManager {
    private static final Logger LOG = LoggerFactory.getLogger(RepublishingClusterManager.class);
    /** The delays after which subscriptions are republished, to give the member lists time to converge. */
    private static final List<Long> REPUBLISH_DELAYS_MILLIS = List.of(500L, 2_000L, 6_000L, 15_000L);

    private static final String VERTX_MEMBER = "__vertx.nodeId";

    private final AtomicLong changes = new AtomicLong();
    /** The addresses whose subscribers Vert.x may have cached. */
    private final Set<String> cachedAddresses = ConcurrentHashMap.newKeySet();

    private RegistrationListener registrations;
    private Vertx vertx;

    /** Takes over a member from {@link #startMember}, and shuts it down when Vert.x leaves the cluster. */
    RepublishingClusterManager(HazelcastInstance member) {
        super(member);
    }

    /** Starts a member with a Vert.x node ID. The superclass could start one, but not through {@link HazelcastInternals}. */
    static HazelcastInstance startMember(Config config) {
        config.getMemberAttributeConfig()
                .setAttribute(VERTX_MEMBER, UUID.randomUUID().toString());
        return HazelcastInternals.startMember(config, Optional.empty());
    }

    @Override
    public void leave(Completable<Void> promise) {
        Promise<Void> left = Promise.promise();
        super.leave(left);
        left.future()
                .eventually(() -> vertx.executeBlocking(this::shutDownMember, false))
                .onComplete(promise);
    }

    private Void shutDownMember() {
        try {
            getHazelcastInstance().shutdown();
        } catch (RejectedExecutionException e) {
            LOG.debug("The graceful shutdown failed; terminating the member", e);
            getHazelcastInstance().getLifecycleService().terminate();
        }
        return null;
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
            scheduleRepublish();
        }
    }

    @Override
    public synchronized void memberRemoved(MembershipEvent event) {
        if (hasEventBus(event.getMember())) {
            super.memberRemoved(event);
            scheduleRepublish();
        }
    }

    /**
     * Not synchronized, to avoid a deadlock. A merge holds the member's lifecycle lock and would wait for this object's
     * monitor, while a leaving member takes the two locks in the opposite order.
     */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // See the Javadoc.
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleState.MERGED) {
            republishSoon();
        }
    }

    private void republishSoon() {
        vertx.executeBlocking(this::republish, false)
                .onFailure(e -> LOG.debug("Republishing the event bus subscriptions failed", e));
    }

    private static boolean hasEventBus(Member member) {
        return member.getAttribute(VERTX_MEMBER) != null;
    }

    /** Schedules the republishing. A later membership change supersedes the schedule. */
    private void scheduleRepublish() {
        long current = changes.incrementAndGet();
        for (long delay : REPUBLISH_DELAYS_MILLIS) {
            vertx.setTimer(delay, timer -> {
                if (changes.get() == current) {
                    republishSoon();
                }
            });
        }
    }

    /**
     * Republishes by simulating a merge. After a merge, the superclass removes the subscriptions of departed members
     * and registers the local ones again.
     */
    private Void republish() {
        if (getHazelcastInstance().getLifecycleService().isRunning() && getNodeInfo() != null) {
            super.stateChanged(new LifecycleEvent(LifecycleState.MERGED));
            invalidateSubscriberCache();
        }
        return null;
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        cachedAddresses.add(address);
        super.getRegistrations(address, promise);
    }

    /**
     * Invalidates Vert.x's subscriber cache. Vert.x 5.0 caches the subscribers of an address until it is notified of a
     * change, and ignores the notification that all registrations are lost. An application that subscribed before this
     * member discovered it would otherwise never receive a message.
     */
    private void invalidateSubscriberCache() {
        for (String address : List.copyOf(cachedAddresses)) {
            cachedAddresses.remove(address);
            registrations.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
        }
    }
}

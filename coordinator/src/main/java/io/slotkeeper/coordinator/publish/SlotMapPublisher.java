package io.slotkeeper.coordinator.publish;

import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.overview.MapStanding;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes every change of the slot map to WebSocket subscribers. The leader also publishes to the event bus.
 *
 * <p>{@link #published} and {@link #replaced} must be called from one thread at a time, in version order. The other
 * methods may be called from any thread.
 */
public final class SlotMapPublisher {
    /** The event-bus address to which the leader publishes frames. */
    public static final String ADDRESS = "slotkeeper.slots";

    private static final Logger LOG = LoggerFactory.getLogger(SlotMapPublisher.class);

    private final ChangeLog log = new ChangeLog(ChangeLog.DEFAULT_CAPACITY);
    private final List<SubscriberGroup> groups = new CopyOnWriteArrayList<>();
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<MapFrame>> channels = new CopyOnWriteArrayList<>();
    private final List<Runnable> withholdListeners = new CopyOnWriteArrayList<>();
    private final EventBus bus;
    private final BooleanSupplier isLeader;
    private final boolean busShared;
    private final CoordinatorMetrics metrics;
    private final BiConsumer<Long, Long> listener;
    private volatile SlotMap current = SlotMap.empty();
    private volatile boolean hasLeaderContact = true;
    private volatile MapStanding standing = MapStanding.SERVED;
    private volatile Supplier<Future<Boolean>> currency = () -> Future.succeededFuture(false);

    private final Object snapshotLock = new Object();
    private MapFrame lastSnapshot = FrameEncoder.snapshot(SlotMap.empty());

    /**
     * Creates a publisher with an empty map. Pass the recovered map to {@link #replaced}.
     *
     * @param busShared whether all coordinators share one event bus; if not, each coordinator publishes on its own bus
     * @param isLeader whether this coordinator is the leader; called for every change, and must not block
     * @param listener receives a version, and the microseconds until it was written to the socket of every subscriber that keeps up. Called on
     *     an event loop, once per change and in any order; must not block
     */
    public SlotMapPublisher(
            EventBus bus,
            boolean busShared,
            BooleanSupplier isLeader,
            CoordinatorMetrics metrics,
            BiConsumer<Long, Long> listener) {
        this.bus = bus;
        this.busShared = busShared;
        this.isLeader = isLeader;
        this.metrics = metrics;
        this.listener = listener;
    }

    /**
     * Publishes a change that has been committed and applied. Returns without waiting for the delivery.
     *
     * @param after the map after the change
     * @param delta the change; if it does not follow the last published version, subscribers get a snapshot instead
     */
    public void published(SlotMap after, SlotMapDelta delta) {
        if (delta.version() != log.head() + 1) {
            replaced(after);
            return;
        }
        long start = System.nanoTime();
        MapFrame change = FrameEncoder.change(delta, after);
        // The order matters: a snapshot must never be newer than the change log, or a client that resumes from it would
        // appear to be ahead.
        log.append(change);
        current = after;
        distribute(change, start);
    }

    /**
     * Replaces the map without a known change. This happens at startup, and when a Raft snapshot has overtaken the log.
     */
    public void replaced(SlotMap map) {
        if (map.version() == log.head()) {
            current = map;
            return;
        }
        long start = System.nanoTime();
        current = map;
        log.resetTo(map.version());
        distribute(snapshot(), start);
    }

    private void distribute(MapFrame frame, long start) {
        metrics.mapVersion.set(frame.version());
        Future.all(groups.stream().map(SubscriberGroup::wake).toList()).onSuccess(_ -> {
            long nanos = System.nanoTime() - start;
            metrics.publishTime.record(nanos, TimeUnit.NANOSECONDS);
            listener.accept(frame.version(), TimeUnit.NANOSECONDS.toMicros(nanos));
        });
        changeListeners.forEach(Runnable::run);
        boolean leading = isLeader.getAsBoolean();
        if (!busShared || leading) {
            putOnBus(frame);
        }
        if (leading) {
            channels.forEach(channel -> channel.accept(frame));
        }
    }

    /**
     * Publishes the newest map on the event bus, and the newest change on the channels, when this coordinator becomes
     * the leader. The previous leader may have died between committing a change and publishing it.
     */
    public void onLeadershipGained() {
        putOnBus(snapshot());
        log.change(log.head()).ifPresent(newest -> channels.forEach(channel -> channel.accept(newest)));
    }

    /**
     * Sets whether this coordinator is in contact with a leader. Without contact, all streams are closed, because
     * subscribers assume that their map is current while their stream is open. Must be called from one thread at a
     * time.
     */
    public void setLeaderContact(boolean now) {
        if (now == hasLeaderContact) {
            return;
        }
        hasLeaderContact = now;
        if (now) {
            LOG.info("This coordinator has a leader again, and resumes streaming the slot map.");
        } else {
            LOG.warn(
                    "This coordinator has no leader. Closing its slot map streams, so that subscribers switch to other coordinators.");
            groups.forEach(SubscriberGroup::onLeaderContactLost);
        }
    }

    /**
     * Publishes a frame on the event bus. This needs a lookup in the cluster's distributed maps, so the streams on the
     * calling event loop are served first.
     */
    private void putOnBus(MapFrame frame) {
        Context here = Vertx.currentContext();
        if (here == null) {
            bus.publish(ADDRESS, frame.toJson());
        } else {
            here.runOnContext(streamed -> bus.publish(ADDRESS, frame.toJson()));
        }
    }

    /** Returns whether this coordinator is in contact with a leader, and therefore receives new versions. */
    public boolean hasLeaderContact() {
        return hasLeaderContact;
    }

    /** Returns which parts of the map may be served. All of it is served once this coordinator has caught up with a leader. */
    public MapStanding standing() {
        return standing;
    }

    /** Sets which parts of the map may be served. Must be called from one thread at a time. */
    public void setStanding(MapStanding next) {
        MapStanding before = standing;
        standing = next;
        if (next.isWorseThan(before)) {
            LOG.warn(
                    "This coordinator has no leader, and sends clients to other coordinators for {}. The agents"
                            + " contradict its map for {} shards, and do not confirm it for {}.",
                    next.acceptsClients() ? "some shards" : "all shards",
                    next.outdated().size(),
                    next.unknown().size());
            withholdListeners.forEach(Runnable::run);
        } else if (next.equals(MapStanding.SERVED) && !before.equals(next)) {
            LOG.info("This coordinator serves its whole slot map again.");
        }
    }

    /**
     * Registers a listener that is called whenever more of the map is withheld. It must disconnect the clients that
     * wait for changes, so that they ask again.
     *
     * @param withheld called on any thread; must not block
     * @return an action that removes the listener
     */
    public Runnable addWithholdListener(Runnable withheld) {
        withholdListeners.add(withheld);
        return () -> withholdListeners.remove(withheld);
    }

    /** Sets the source of {@link #isCurrent}. Without one, the map is never presented as current. */
    public void checkCurrencyWith(Supplier<Future<Boolean>> check) {
        currency = check;
    }

    /** Returns whether the published map is provably current; see {@link CurrencyCheck#isCurrent}. */
    public Future<Boolean> isCurrent() {
        return currency.get();
    }

    /** Returns the newest published map. */
    public SlotMap current() {
        return current;
    }

    /**
     * Registers a listener for every later change. The listener runs after the stream subscribers have been woken.
     *
     * @param changed called on the publishing thread; must not block
     * @return an action that removes the listener
     */
    public Runnable addChangeListener(Runnable changed) {
        changeListeners.add(changed);
        return () -> changeListeners.remove(changed);
    }

    /**
     * Adds a channel that receives every frame while this coordinator is the leader. The channel is called on the
     * publishing thread, and must not block.
     */
    public void addChannel(Consumer<MapFrame> channel) {
        channels.add(channel);
    }

    /** Returns a snapshot frame of the newest published map. Each version is encoded once, on first use. */
    public MapFrame snapshot() {
        SlotMap map = current;
        synchronized (snapshotLock) {
            if (map.version() != lastSnapshot.version()) {
                lastSnapshot = FrameEncoder.snapshot(map);
            }
            return lastSnapshot;
        }
    }

    ChangeLog changes() {
        return log;
    }

    /** Returns whether this coordinator is the leader, in which case no client can have a newer version. */
    boolean isAuthoritative() {
        return isLeader.getAsBoolean();
    }

    /** Creates the subscriber group for an event loop that accepts subscribers. */
    public SubscriberGroup openGroup(Context context) {
        SubscriberGroup group = new SubscriberGroup(context, this, metrics, SubscriberGroup.PING_MILLIS);
        groups.add(group);
        return group;
    }

    /** Closes the streams of an event loop. Must be called on that event loop. */
    public void closeGroup(SubscriberGroup group) {
        groups.remove(group);
        group.close();
    }
}

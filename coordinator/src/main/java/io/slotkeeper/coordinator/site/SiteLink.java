package io.slotkeeper.coordinator.site;

import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.diagnosis.Action;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SiteRecord.SiteActivated;
import io.slotkeeper.core.raftlog.SiteRecord.SiteDeclared;
import io.slotkeeper.core.raftlog.SiteRecord.SiteRetired;
import io.slotkeeper.core.raftlog.SiteRecord.StateCopied;
import io.slotkeeper.core.raftlog.Sites;
import io.slotkeeper.core.raftlog.Sites.Role;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.RefusedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects this coordinator with those of the other site. Each Raft leader sends {@link Beacon}s, and copies the other group's state whenever
 * {@link StateCopied#isDue} says so. Runs on one context, but its public methods may be called from any thread.
 */
public final class SiteLink implements SiteOperations {
    private static final Logger LOG = LoggerFactory.getLogger(SiteLink.class);
    private static final long SILENCE_MILLIS = 3000;
    private static final long MAX_COPY_AGE_MILLIS = 10_000;
    private static final long COPY_TIMEOUT_MILLIS = 5000;

    private final String id;
    private final String site;
    private final ConsensusLog log;
    private final MessageTransport transport;
    private final Context context;
    private final Function<ClusterState, Role> roles;
    private volatile Optional<Heard> heard = Optional.empty();
    private volatile Optional<Heard> copied = Optional.empty();
    private volatile boolean hasRaftLeader;
    private Future<Void> change = Future.succeededFuture();
    private Optional<PeriodicTimer> timer = Optional.empty();
    private String lastFailure = "";

    private record Heard(Beacon beacon, long nanos) {
        long ageMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
        }
    }

    /**
     * Creates the link without starting it.
     *
     * @param site the zone of this coordinator's group; empty for the first site
     * @param roles returns the role that this group has with a state
     */
    public SiteLink(String id, String site, ConsensusLog log, ClusterBus bus, Function<ClusterState, Role> roles) {
        this.id = id;
        this.site = site;
        this.log = log;
        this.transport = bus.transport();
        this.context = bus.vertx().getOrCreateContext();
        this.roles = roles;
    }

    /** Starts the link, which tells the listener whether this coordinator receives the decisions of the active group. */
    public void start(Consumer<Boolean> leaderContact) {
        log.watchLeaderContact(now -> {
            hasRaftLeader = now;
            reportContact(leaderContact);
        });
        context.runOnContext(_ -> {
            transport.subscribe(beaconAddress(site.isEmpty()), bytes -> onBeacon(Beacon.decode(bytes)));
            transport.handleRequests(stateAddress(id), _ -> Future.succeededFuture(StateCopied.encode(log.state())));
            timer = Optional.of(PeriodicTimer.startAligned(context.owner(), PeriodicTimer.IDLE_INTERVAL_MILLIS, () -> {
                reportContact(leaderContact);
                sendBeacon();
            }));
        });
    }

    public void stop() {
        context.runOnContext(_ -> timer.ifPresent(PeriodicTimer::stop));
    }

    private synchronized void reportContact(Consumer<Boolean> leaderContact) {
        leaderContact.accept(
                hasRaftLeader && (isActive() || activeLeaderElsewhere().isPresent()));
    }

    private static String beaconAddress(boolean ofFirstSite) {
        return "slotkeeper.internal.site." + (ofFirstSite ? "first" : "second");
    }

    private static String stateAddress(String coordinator) {
        return PeerMessages.address(coordinator, "state");
    }

    private Role role() {
        return roles.apply(log.state());
    }

    /** Returns whether this coordinator's group makes the decisions. */
    public boolean isActive() {
        return role() == Role.ACTIVE;
    }

    /** Returns the leader of the other site, if that makes the decisions and is in contact. */
    public Optional<String> activeLeaderElsewhere() {
        return partner().filter(other -> other.sites().role() == Role.ACTIVE).map(Beacon::leader);
    }

    private Optional<Beacon> recentBeacon() {
        return heard.filter(last -> last.ageMillis() < SILENCE_MILLIS).map(Heard::beacon);
    }

    private Optional<Beacon> partner() {
        return recentBeacon()
                .filter(other -> other.clusterId().equals(log.state().clusterId()));
    }

    private long copyAgeMillis() {
        return copied.map(Heard::ageMillis).orElse(Long.MAX_VALUE);
    }

    private void sendBeacon() {
        if (log.isLeader()) {
            ClusterState state = log.state();
            Beacon beacon = new Beacon(
                    id,
                    site,
                    state.clusterId(),
                    state.sites().withRole(roles.apply(state)),
                    log.appliedIndex(),
                    copyAgeMillis());
            transport.send(beaconAddress(!site.isEmpty()), beacon.encode());
        }
    }

    private void onBeacon(Beacon other) {
        Heard now = new Heard(other, System.nanoTime());
        heard = Optional.of(now);
        if (!log.isLeader() || !change.isComplete()) {
            return;
        }
        ClusterState state = log.state();
        if (StateCopied.isDue(state, other.clusterId(), other.sites()) && mayCopy(state)) {
            boolean current = role() == Role.STANDBY
                    && copied.filter(last -> isSameState(last.beacon, other)).isPresent();
            change = (current ? Future.<Void>succeededFuture() : copy(other, false))
                    .onSuccess(_ -> copied = Optional.of(now))
                    .onFailure(this::logFailure);
        } else if (isActive() && !state.sites().twoGroups() && other.clusterId().equals(state.clusterId())) {
            change = propose(new SiteDeclared(site + other.site(), true)).onFailure(this::logFailure);
        }
    }

    /** An empty group of the first site is about to found a cluster. It copies only that of a promoted site, afterwards. */
    private boolean mayCopy(ClusterState state) {
        return state.initialized() || role() == Role.STANDBY;
    }

    private static boolean isSameState(Beacon one, Beacon other) {
        return one.leader().equals(other.leader()) && one.appliedIndex() == other.appliedIndex();
    }

    private void logFailure(Throwable failure) {
        String reason = String.valueOf(failure.getMessage());
        if (!reason.equals(lastFailure)) {
            lastFailure = reason;
            LOG.warn("The link to the other site's coordinators has a problem: {}", reason);
        }
    }

    private Future<Void> copy(Beacon source, boolean forced) {
        boolean wasStandby = role() == Role.STANDBY;
        return transport
                .request(stateAddress(source.leader()), new byte[0], COPY_TIMEOUT_MILLIS)
                .compose(bytes -> propose(new StateCopied(ByteBuffer.wrap(bytes), forced)))
                .onSuccess(_ -> {
                    if (!wasStandby) {
                        LOG.warn("The other site has been promoted. These coordinators are now its standby.");
                    }
                });
    }

    private Future<Void> propose(SlotMapRecord record) {
        // A standby's level is only that of its last copy.
        if (isActive() && log.state().initialized() && log.state().featureLevel() < FeatureLevel.V0_5) {
            return refuse("not all coordinators run this release yet");
        }
        return Future.fromCompletionStage(log.propose(record), context)
                .compose(outcome -> outcome.rejection().isEmpty()
                        ? Future.succeededFuture()
                        : refuse(outcome.rejection().get().text()));
    }

    private static Future<Void> refuse(String reason) {
        return Future.failedFuture(new RefusedException(reason));
    }

    @Override
    public View view() {
        return new View(
                site,
                role(),
                log.isLeader(),
                partner().map(other -> other.sites().role()),
                problem());
    }

    private Optional<String> problem() {
        if (!isActive()) {
            return !log.state().initialized() || (log.isLeader() && copyAgeMillis() > MAX_COPY_AGE_MILLIS)
                    ? Optional.of("the standby coordinators have no current copy of the state")
                    : Optional.empty();
        }
        if (!log.state().sites().twoGroups()) {
            return Optional.empty();
        }
        return partner().isEmpty()
                ? Optional.of("the standby coordinators have no leader, or are unreachable")
                : partner()
                        .filter(other -> other.copyAgeMillis() > MAX_COPY_AGE_MILLIS)
                        .map(_ -> "the standby coordinators have no current copy of the state");
    }

    @Override
    public Future<Void> perform(Action action, String zone) {
        Promise<Void> done = Promise.promise();
        context.runOnContext(
                _ -> change = change.transform(_ -> begin(action, zone)).onComplete(done));
        return done.future();
    }

    private Future<Void> begin(Action action, String zone) {
        if (!log.isLeader()) {
            return refuse("this coordinator is not the leader of its site");
        }
        return switch (action) {
            case DECLARE ->
                isActive() ? propose(new SiteDeclared(zone, false)) : refuse("these coordinators are not active");
            case RETIRE -> isActive() ? retire() : Future.succeededFuture();
            case ACTIVATE -> isActive() ? Future.succeededFuture() : activate();
            case FOLLOW -> follow();
        };
    }

    private Future<Void> retire() {
        ClusterState state = log.state();
        if (!state.elections().isEmpty() || state.operations().hasLive()) {
            return refuse("a failover or an operation is in progress");
        }
        Optional<String> problem =
                state.sites().twoGroups() ? problem() : Optional.of("the other site has no coordinators");
        return problem.map(SiteLink::refuse)
                .orElseGet(() ->
                        propose(new SiteRetired(System.currentTimeMillis())).onSuccess(_ -> sendBeacon()));
    }

    private Future<Void> activate() {
        if (!log.state().initialized()) {
            return refuse("these coordinators have never received a copy of the state");
        }
        if (activeLeaderElsewhere().isPresent()) {
            return refuse("the coordinators of the other site are still active");
        }
        Optional<Beacon> retired =
                partner().filter(other -> StateCopied.isDue(log.state(), other.clusterId(), other.sites()));
        return retired.map(source -> copy(source, false))
                .orElseGet(Future::succeededFuture)
                .compose(_ -> {
                    long millis = System.currentTimeMillis();
                    return propose(new SiteActivated(
                            Math.max(millis / 1000, log.state().generation() + 1), millis));
                });
    }

    private Future<Void> follow() {
        Sites own = log.state().sites();
        Optional<Beacon> promoted = recentBeacon().filter(other -> other.sites().role() == Role.ACTIVE);
        if (promoted.isEmpty()) {
            return refuse("the active coordinators of the other site are unreachable");
        }
        if (role() == Role.STANDBY && partner().isPresent()) {
            return Future.succeededFuture();
        }
        return promoted.get().sites().generation() > own.generation()
                ? copy(promoted.get(), true)
                : refuse("the other site has not been promoted since these coordinators were");
    }

    /**
     * What the Raft leader of one site keeps telling the coordinators of the other.
     *
     * @param site the zone of the sender's group; empty for the first site
     * @param sites the sender's view, with the role that its group really has
     * @param appliedIndex changes whenever the sender's state does
     * @param copyAgeMillis how long ago a standby last had the other group's current state
     */
    private record Beacon(
            String leader, String site, String clusterId, Sites sites, long appliedIndex, long copyAgeMillis) {
        byte[] encode() {
            BinaryOutput out = new BinaryOutput();
            FieldCodec.write(out, this);
            return out.toByteArray();
        }

        /** Ignores trailing bytes, because a later release may append fields. */
        static Beacon decode(byte[] bytes) {
            return FieldCodec.read(new BinaryInput(bytes), Beacon.class);
        }
    }
}

package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.raftlog.LeaseChanged;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Determines the lease length of each shard. A lease gets longer if its renewals are late or the primary's agent gets
 * little CPU time. The leader then also waits longer before it replaces a silent primary.
 *
 * <pre>
 * desired lease           granted lease     change in the Raft log
 * longer than the log's   the log's length  LEASE_LONGER is proposed at once, and applies when committed
 * shorter than the log's  the desired one   LEASE_SHORTER is proposed when the primary's agent has reported the
 *                                           shorter length for so long that all longer leases have expired
 * </pre>
 *
 * <p>The Raft log therefore always has an upper bound for the leases in use. A later leader, which knows only the log,
 * never stops waiting too early for an earlier leader's lease. Nor does a replica's restarted agent stop waiting too
 * early for a peer lease that it has forgotten.
 */
final class LeaseLengths {
    /**
     * The CPU time that an agent must get within one lease: enough for a full garbage collection and concurrent JIT
     * compilation.
     */
    private static final long CPU_MILLIS_PER_LEASE = 200;

    private final LoopContext context;
    private final Moment elected;
    private final Map<String, LeaseLengthEstimator> leaseEstimator = new HashMap<>();
    private final Map<String, Long> longLeaseExpiryNanos = new HashMap<>();
    private final Map<String, LastGrant> lastGrants = new HashMap<>();
    /**
     * The shorter lengths that were proposed, by shard ID. No longer lease may be granted until a newer length is
     * committed.
     */
    private final Map<String, Long> shortening = new HashMap<>();

    private record LastGrant(AgentSession session, LeaseTiming length) {}

    /** Creates the state for a new leadership, which does not know what earlier leaders have granted. */
    LeaseLengths(LoopContext context) {
        this.context = context;
        this.elected = context.now();
        context.state().map().shards().forEach(shard -> recordLongLease(shard.id()));
    }

    /** Returns the longest lease that the Raft log allows for any shard. */
    LeaseTiming longest() {
        return context.options()
                .leases()
                .atLeast(context.state().maintenance().leases().values().stream()
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(0));
    }

    /**
     * Returns the lease for a heartbeat that is about to be acknowledged. A repeated call for the same heartbeat
     * returns the same lease, because there is no new information.
     */
    LeaseTiming of(Shard shard, AgentSession session) {
        LastGrant last = lastGrants.get(shard.id());
        if (last == null || !last.session.equals(session) || isTooShort(shard)) {
            last = new LastGrant(session, next(shard, session));
            lastGrants.put(shard.id(), last);
        }
        return last.length;
    }

    /**
     * Returns whether the last lease is shorter than the CPU limit of the primary's agent requires. The next heartbeat
     * may then come too late.
     */
    boolean isTooShort(Shard shard) {
        LastGrant last = lastGrants.get(shard.id());
        return last != null
                && last.length.leaseMillis()
                        < context.options()
                                .leases()
                                .atLeast(neededMillis(shard))
                                .leaseMillis();
    }

    private LeaseTiming next(Shard shard, AgentSession session) {
        LeaseTiming logged = context.leaseOf(shard.id());
        LeaseTiming allowed = allowed(shard.id());
        LeaseTiming desired = desired(shard, session, logged);
        LeaseTiming length = desired.leaseMillis() < allowed.leaseMillis() ? desired : allowed;
        Optional<AgentLeaseStatus> status = context.heartbeats().noteOf(shard.primary());
        if (length.leaseMillis() >= logged.leaseMillis()
                || status.filter(leaseStatus -> leaseStatus.leaseMillis() <= length.leaseMillis())
                        .isEmpty()) {
            recordLongLease(shard.id());
        }
        if (desired.leaseMillis() > allowed.leaseMillis() && status.isPresent()) {
            boolean limited = neededMillis(shard) >= desired.leaseMillis();
            proposeChange(
                    shard,
                    desired,
                    "LEASE_LONGER",
                    limited ? "the primary's agent gets little CPU time" : "renewals were late");
        } else if (desired.leaseMillis() < logged.leaseMillis()
                && context.now().nanos() - longLeaseExpiryNanos.get(shard.id()) >= 0) {
            shortening.put(shard.id(), desired.leaseMillis());
            proposeChange(shard, desired, "LEASE_SHORTER", "renewals have been on time for a while");
        }
        return length;
    }

    private LeaseTiming desired(Shard shard, AgentSession session, LeaseTiming current) {
        LeaseTiming configured = context.options().leases();
        LeaseLengthEstimator estimator = leaseEstimator.computeIfAbsent(
                shard.id(),
                id -> new LeaseLengthEstimator(
                        configured.leaseMillis(), current.leaseMillis(), elected, context.now()));
        estimator.onRenewal(session, context.lagMillis(), context.now());
        return configured.atLeast(Math.max(estimator.desiredMillis(), neededMillis(shard)));
    }

    /** Returns the lease length that the CPU limit of the primary's agent requires, even before any renewal is late. */
    long neededMillis(Shard shard) {
        return context.heartbeats()
                .noteOf(shard.primary())
                .map(this::neededMillis)
                .orElse(0L);
    }

    long neededMillis(AgentLeaseStatus leaseStatus) {
        long limit = leaseStatus.cpuLimitMillis();
        long longest = LeaseLengthEstimator.maxMillis(context.options().leases().leaseMillis());
        return limit <= 0 ? 0 : Math.min(longest, CPU_MILLIS_PER_LEASE * 1000 / limit);
    }

    private LeaseTiming allowed(String shard) {
        Long shorter = shortening.get(shard);
        return shorter == null
                ? context.leaseOf(shard)
                : context.options().leases().atLeast(shorter);
    }

    /**
     * Clears the pending shortening when a lease change is applied or rejected. An earlier proposal that has not been
     * applied by then never will be.
     */
    void onApplied(LeaseChanged changed) {
        shortening.remove(changed.shard());
    }

    /** Records that a lease or peer lease of the longest allowed length may be in use. */
    private void recordLongLease(String shard) {
        longLeaseExpiryNanos.put(
                shard, context.now().nanos() + context.leaseOf(shard).fencedAfterNanos());
    }

    private void proposeChange(Shard shard, LeaseTiming desired, String code, String reason) {
        boolean configured = desired.leaseMillis() == context.options().leases().leaseMillis();
        context.propose(new LeaseChanged(
                shard.id(),
                shard.epoch(),
                configured ? 0 : desired.leaseMillis(),
                code,
                describe(shard, desired, reason),
                context.now().epochMillis()));
    }

    /** Returns the message for a change of a shard's lease. */
    static String describe(Shard shard, LeaseTiming lease, String reason) {
        return "The lease of " + ShardNames.of(shard) + " is now " + lease.leaseMillis() + " ms, because " + reason
                + ". A primary whose host becomes unreachable is replaced after "
                + lease.fencedAfterNanos() / 1_000_000 + " ms.";
    }
}

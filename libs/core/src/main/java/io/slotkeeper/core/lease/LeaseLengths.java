package io.slotkeeper.core.lease;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.record.LeaseChanged;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How long the leases of each shard are. Where they are renewed late, or the agent gets little CPU time, they get longer, and the leader waits longer for a host that is
 * silent.
 *
 * <pre>
 * wanted               granted            the log
 * longer than the log  that of the log    LEASE_LONGER is proposed at once, and counts from then on
 * shorter              the wanted one     LEASE_SHORTER is proposed when the primary's agent has said for as long as a longer one can
 *                                         outlast that, that it counts with the shorter one
 * </pre>
 *
 * So a later leader, which knows the log only, never waits too short for a lease of an earlier one; nor does a replica's agent that has
 * restarted, for a promise that it has forgotten.
 */
final class LeaseLengths {
    /** Processor time that an agent must get within one lease: a full collection of its heap, and what is compiled meanwhile. */
    private static final long CPU_MILLIS_PER_LEASE = 200;

    private final LoopContext context;
    private final Moment elected;
    private final Map<String, Renewals> renewals = new HashMap<>();
    private final Map<String, Long> longUntilNanos = new HashMap<>();
    private final Map<String, Given> given = new HashMap<>();
    /** Shorter leases that were proposed: until something newer is in the log, no longer one may be granted. */
    private final Map<String, Long> shortening = new HashMap<>();

    private record Given(AgentSession session, LeaseTiming length) {}

    /** A leadership begins: what former leaders have granted is unknown. */
    LeaseLengths(LoopContext context) {
        this.context = context;
        this.elected = context.now();
        context.state().map().shards().forEach(shard -> mayBeLong(shard.id()));
    }

    /** The longest that any primary may have by the log. */
    LeaseTiming longest() {
        return context.options()
                .leases()
                .atLeast(context.state().maintenance().leases().values().stream()
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(0));
    }

    /** The lease for a heartbeat that is about to be acknowledged; the same when that is done once more, since nothing new was heard. */
    LeaseTiming of(Shard shard, AgentSession session) {
        Given last = given.get(shard.id());
        if (last == null || !last.session.equals(session) || isTooShort(shard)) {
            last = new Given(session, next(shard, session));
            given.put(shard.id(), last);
        }
        return last.length;
    }

    /** Whether the last lease is shorter than the processor limit of the primary's agent calls for: the next heartbeat may come too late. */
    boolean isTooShort(Shard shard) {
        Given last = given.get(shard.id());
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
        LeaseTiming wanted = wanted(shard, session, logged);
        LeaseTiming length = wanted.leaseMillis() < allowed.leaseMillis() ? wanted : allowed;
        Optional<AgentNote> said = context.news().noteOf(shard.primary());
        if (length.leaseMillis() >= logged.leaseMillis()
                || said.filter(note -> note.leaseMillis() <= length.leaseMillis())
                        .isEmpty()) {
            mayBeLong(shard.id());
        }
        if (wanted.leaseMillis() > allowed.leaseMillis() && said.isPresent()) {
            boolean limited = neededMillis(shard) >= wanted.leaseMillis();
            change(
                    shard,
                    wanted,
                    "LEASE_LONGER",
                    limited ? "go to an agent that gets little CPU time" : "were renewed late");
        } else if (wanted.leaseMillis() < logged.leaseMillis()
                && context.now().nanos() - longUntilNanos.get(shard.id()) >= 0) {
            shortening.put(shard.id(), wanted.leaseMillis());
            change(shard, wanted, "LEASE_SHORTER", "have been renewed in time for a while");
        }
        return length;
    }

    private LeaseTiming wanted(Shard shard, AgentSession session, LeaseTiming present) {
        LeaseTiming usual = context.options().leases();
        Renewals course = renewals.computeIfAbsent(
                shard.id(), id -> new Renewals(usual.leaseMillis(), present.leaseMillis(), elected, context.now()));
        course.renewed(session, context.lagMillis(), context.now());
        return usual.atLeast(Math.max(course.wantedMillis(), neededMillis(shard)));
    }

    /** What the processor limit of the primary's agent calls for, before any renewal is late. */
    private long neededMillis(Shard shard) {
        return context.news().noteOf(shard.primary()).map(this::neededMillis).orElse(0L);
    }

    long neededMillis(AgentNote note) {
        long limit = note.cpuLimitMillis();
        long longest = Renewals.MOST * context.options().leases().leaseMillis();
        return limit <= 0 ? 0 : Math.min(longest, CPU_MILLIS_PER_LEASE * 1000 / limit);
    }

    private LeaseTiming allowed(String shard) {
        Long shorter = shortening.get(shard);
        return shorter == null
                ? context.leaseOf(shard)
                : context.options().leases().atLeast(shorter);
    }

    /** The log has it now, or has refused it; what was proposed before it and has not come will not come any more. */
    void applied(LeaseChanged changed) {
        shortening.remove(changed.shard());
    }

    /** A lease, or an endorsement, as long as the log allows may be in use. */
    private void mayBeLong(String shard) {
        longUntilNanos.put(shard, context.now().nanos() + context.leaseOf(shard).harmlessAfterNanos());
    }

    private void change(Shard shard, LeaseTiming wanted, String code, String why) {
        boolean usual = wanted.leaseMillis() == context.options().leases().leaseMillis();
        String text = "Leases of shard " + shard.id() + " " + why + ": they last " + wanted.leaseMillis()
                + " ms from now on, and a host of its primary that falls silent is replaced after "
                + wanted.harmlessAfterNanos() / 1_000_000 + " ms.";
        context.propose(new LeaseChanged(
                shard.id(),
                shard.epoch(),
                usual ? 0 : wanted.leaseMillis(),
                code,
                text,
                context.now().epochMillis()));
    }
}

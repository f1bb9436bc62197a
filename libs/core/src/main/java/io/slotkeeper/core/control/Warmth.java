package io.slotkeeper.core.control;

import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.LeaderPresent;
import io.slotkeeper.core.record.ProposalSubject;
import io.slotkeeper.core.record.SlotMapRecord;
import java.util.List;

/**
 * Exercises the paths that a failover takes, the commit and the command to an agent, so that they are compiled, cached
 * and connected when they are needed: an idle path is many times slower.
 *
 * <pre>
 * a new leader    commits and asks again and again, each time when the time before has ended, for warmUpRounds times
 * from then on    once every {@link #EVERY_MILLIS}, the agents in turn
 * when quiet      once every {@link #WHEN_QUIET_MILLIS}
 * </pre>
 *
 * What took longer than {@link #BUSY_MILLIS} is repeated with the next tick only: on a busy machine leases need the processor more.
 * While a primary is being elected nothing is exercised: the election would wait for it.
 */
final class Warmth {
    private static final long TIMEOUT_MILLIS = 1000;
    private static final long BUSY_MILLIS = 20;
    private static final long EVERY_MILLIS = 500;
    private static final long WHEN_QUIET_MILLIS = 2000;

    private final LoopContext context;
    private final Quiet quiet;
    private long lastNanos;
    private int commitsLeft;
    private int ordersLeft;
    private boolean asking;
    private long committingNanos;
    private long askingNanos;
    private int turn;

    Warmth(LoopContext context, Quiet quiet) {
        this.context = context;
        this.quiet = quiet;
        this.commitsLeft = context.options().warmUpRounds();
        this.ordersLeft = context.options().warmUpRounds();
        this.lastNanos = context.now().nanos();
    }

    void keep() {
        boolean due = context.now().millisSince(lastNanos) >= (quiet.holds() ? WHEN_QUIET_MILLIS : EVERY_MILLIS);
        if (!(due || commitsLeft > 0 || ordersLeft > 0) || isElecting()) {
            return;
        }
        if (commitsLeft > 0) {
            commit();
        }
        if (ordersLeft > 0 && !asking) {
            ask();
        }
        if (due) {
            lastNanos = context.now().nanos();
            commit();
            ask();
        }
    }

    void applied(SlotMapRecord record) {
        if (record instanceof LeaderPresent && commitsLeft > 0) {
            commitsLeft--;
            if (!isElecting() && isQuick(committingNanos)) {
                commit();
            }
        }
    }

    private boolean isElecting() {
        return !context.state().elections().isEmpty()
                || context.state().map().shards().stream()
                        .anyMatch(shard -> context.isProposing(ProposalSubject.shard(shard.id())));
    }

    private boolean isQuick(long sinceNanos) {
        return context.now().millisSince(sinceNanos) <= BUSY_MILLIS;
    }

    private void commit() {
        if (context.propose(new LeaderPresent(context.term()))) {
            committingNanos = context.now().nanos();
        }
    }

    private void ask() {
        List<Node> nodes = List.copyOf(context.state().nodes().values());
        if (nodes.isEmpty() || !context.givesOrders()) {
            return;
        }
        turn = (turn + 1) % nodes.size();
        asking = true;
        askingNanos = context.now().nanos();
        context.send(nodes.get(turn), "", 0, new Order.Report(), Long.MAX_VALUE, TIMEOUT_MILLIS, this::asked);
    }

    private void asked(CommandOutcome outcome) {
        asking = false;
        if (outcome.done() && ordersLeft > 0) {
            ordersLeft--;
            if (!isElecting() && isQuick(askingNanos)) {
                ask();
            }
        }
    }
}

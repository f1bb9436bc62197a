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
 * Exercises the two code paths of a failover, the Raft commit and the agent command. This keeps them JIT-compiled,
 * cached and connected; a cold path is many times slower.
 *
 * <pre>
 * phase           commits and report requests
 * new leader      back to back, warmUpRounds times
 * afterwards      once every {@link #EVERY_MILLIS}, to each agent in turn
 * idle cluster    once every {@link #WHEN_QUIET_MILLIS}
 * </pre>
 *
 * <p>If a round takes longer than {@link #BUSY_MILLIS}, the next round waits for the next tick, because lease renewals
 * need the CPU more on a busy machine. No round starts during an election, because it would delay the election.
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

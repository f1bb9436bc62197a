package io.slotkeeper.core.control;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.raftlog.LeaderNoOp;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.List;

/**
 * Exercises the two code paths of a failover, the Raft commit and the agent command. This keeps them JIT-compiled,
 * cached and connected; a cold path is many times slower.
 *
 * <pre>
 * phase           commits and report requests
 * new leader      back to back, warmUpRounds times
 * afterwards      once every {@link #INTERVAL_MILLIS}, to each agent in turn
 * idle cluster    once every {@link #IDLE_INTERVAL_MILLIS}
 * </pre>
 *
 * <p>If a round takes longer than {@link #SLOW_ROUND_MILLIS}, the next round waits for the next tick, because lease renewals
 * need the CPU more on a busy machine. No round starts during an election, because it would delay the election.
 */
final class LeaderWarmUp {
    private static final long TIMEOUT_MILLIS = 1000;
    private static final long SLOW_ROUND_MILLIS = 20;
    private static final long INTERVAL_MILLIS = 500;
    private static final long IDLE_INTERVAL_MILLIS = 2000;

    private final LoopContext context;
    private final IdleDetector idleDetector;
    private long lastNanos;
    private int commitsLeft;
    private int commandsLeft;
    private boolean commandPending;
    private long commitSentNanos;
    private long commandSentNanos;
    private int turn;

    LeaderWarmUp(LoopContext context, IdleDetector idleDetector) {
        this.context = context;
        this.idleDetector = idleDetector;
        this.commitsLeft = context.options().warmUpRounds();
        this.commandsLeft = context.options().warmUpRounds();
        this.lastNanos = context.now().nanos();
    }

    void tick() {
        boolean due = context.now().millisSince(lastNanos)
                >= (idleDetector.isIdle() ? IDLE_INTERVAL_MILLIS : INTERVAL_MILLIS);
        if (!(due || commitsLeft > 0 || commandsLeft > 0) || isElecting()) {
            return;
        }
        if (commitsLeft > 0) {
            commit();
        }
        if (commandsLeft > 0 && !commandPending) {
            requestReport();
        }
        if (due) {
            lastNanos = context.now().nanos();
            commit();
            requestReport();
        }
    }

    void onApplied(SlotMapRecord record) {
        if (record instanceof LeaderNoOp && commitsLeft > 0) {
            commitsLeft--;
            if (!isElecting() && isQuick(commitSentNanos)) {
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
        return context.now().millisSince(sinceNanos) <= SLOW_ROUND_MILLIS;
    }

    private void commit() {
        if (context.propose(new LeaderNoOp(context.term()))) {
            commitSentNanos = context.now().nanos();
        }
    }

    private void requestReport() {
        List<Node> nodes = List.copyOf(context.state().nodes().values());
        if (nodes.isEmpty() || !context.sendsCommands()) {
            return;
        }
        turn = (turn + 1) % nodes.size();
        commandPending = true;
        commandSentNanos = context.now().nanos();
        context.ask(nodes.get(turn), new AgentCommand.Report(), TIMEOUT_MILLIS, this::onReply);
    }

    private void onReply(CommandOutcome outcome) {
        commandPending = false;
        if (outcome.done() && commandsLeft > 0) {
            commandsLeft--;
            if (!isElecting() && isQuick(commandSentNanos)) {
                requestReport();
            }
        }
    }
}

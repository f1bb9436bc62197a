package io.slotkeeper.core.protocol;

import io.slotkeeper.core.protocol.CommandReply.Result;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Rejects stale commands: those from a deposed leader, and those that a later decision has superseded.
 *
 * <ul>
 *   <li>The term never decreases.
 *   <li>The epoch of a shard never decreases.
 *   <li>No command starts after its deadline.
 *   <li>A command for one server process does not reach a later one.
 *   <li>A command to give up slots is rejected if the node was promoted in the same epoch. A repair carries the epoch
 *       of the next promotion, so that command was sent before the promotion.
 * </ul>
 *
 * <p>The terms and epochs are kept only for the lifetime of the agent process. Each agent has its own instance. Not
 * thread-safe.
 */
public final class CommandGuard {
    private static final int MAX_REMEMBERED_IDS = 1000;

    private final Set<Long> seenIds = new LinkedHashSet<>();
    private long seenIdsTerm;
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<String, Long> promotionEpochs = new HashMap<>();
    private final Supplier<Optional<ReportedNodeState>> node;
    private long term;

    /** Creates the guard of an agent that has this view of its node. */
    public CommandGuard(Supplier<Optional<ReportedNodeState>> node) {
        this.node = node;
    }

    /** The reason why a command is rejected. */
    public record Refusal(Result result, String text) {}

    /**
     * Remembers the id of a command, and returns false if the command is a duplicate. A command that the network
     * delivers twice must not run again, because a newer command may have run in between. Requests for a report and
     * dismissals never count as duplicates: any coordinator may send them any number of times.
     */
    public boolean tryRemember(GuardedCommand guarded) {
        if (guarded.command() instanceof AgentCommand.Report || guarded.command() instanceof AgentCommand.Dismiss) {
            return true;
        }
        if (guarded.guard().term() > seenIdsTerm) {
            seenIdsTerm = guarded.guard().term();
            seenIds.clear();
        }
        if (seenIds.size() == MAX_REMEMBERED_IDS) {
            seenIds.remove(seenIds.iterator().next());
        }
        return guarded.guard().term() < seenIdsTerm || seenIds.add(guarded.id());
    }

    /**
     * Checks a command, and remembers its term and epoch. The same command may be checked again before each of its
     * steps.
     *
     * @param now the agent's monotonic clock, in nanoseconds
     */
    public Optional<Refusal> check(GuardedCommand guarded, long now) {
        Guard guard = guarded.guard();
        if (guarded.command() instanceof AgentCommand.CheckMembers) {
            // A coordinator group that plans to take over the nodes sends this command before it controls them.
            return late(guard, now);
        }
        if (guard.term() < term) {
            return stale("the command has term " + FencingToken.format(guard.term()) + ", but the agent has seen term "
                    + FencingToken.format(term) + "; it accepts commands only from the newest leader");
        }
        term = guard.term();
        if (!guard.shard().isEmpty()) {
            long epoch = epochs.getOrDefault(guard.shard(), 0L);
            if (guard.epoch() < epoch) {
                return stale("the command has epoch " + FencingToken.format(guard.epoch()) + " for shard "
                        + guard.shard() + ", but the agent has seen epoch " + FencingToken.format(epoch)
                        + "; read the shard's state and decide again");
            }
            epochs.put(guard.shard(), guard.epoch());
        }
        return late(guard, now).or(() -> checkProcess(guarded.process())).or(() -> checkNotSuperseded(guarded));
    }

    private Optional<Refusal> checkProcess(String runId) {
        return node.get()
                .filter(state -> !runId.isEmpty() && !runId.equals(state.runId()))
                .map(state -> new Refusal(Result.REFUSED_LATE, "the node has restarted since the leader checked it"));
    }

    /** Returns the highest term seen so far, as a fencing token. */
    public long highestTerm() {
        return term;
    }

    private Optional<Refusal> checkNotSuperseded(GuardedCommand guarded) {
        Guard guard = guarded.guard();
        if (guarded.command() instanceof AgentCommand.Promote) {
            promotionEpochs.put(guard.shard(), guard.epoch());
        }
        boolean givesUpSlots = guarded.command() instanceof AgentCommand.Yield
                || guarded.command() instanceof AgentCommand.Follow
                || guarded.command() instanceof AgentCommand.Replicate
                || guarded.command() instanceof SlotCommand.DisownSlots
                || guarded.command() instanceof SlotCommand.SetSlots;
        return givesUpSlots && promotionEpochs.getOrDefault(guard.shard(), -1L) == guard.epoch()
                ? stale("the node was promoted in epoch " + FencingToken.format(guard.epoch()) + " of shard "
                        + guard.shard() + " after the command was sent; read the shard's state and decide again")
                : Optional.empty();
    }

    private static Optional<Refusal> stale(String text) {
        return Optional.of(new Refusal(Result.REFUSED_STALE, text));
    }

    private static Optional<Refusal> late(Guard guard, long now) {
        if (guard.notAfterNanos() == Long.MAX_VALUE || now - guard.notAfterNanos() <= 0) {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                Result.REFUSED_LATE,
                "the command's deadline passed " + (now - guard.notAfterNanos()) / 1_000_000
                        + " ms ago; read the node's state and decide again"));
    }
}

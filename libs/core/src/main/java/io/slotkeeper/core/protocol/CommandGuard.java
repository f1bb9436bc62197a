package io.slotkeeper.core.protocol;

import io.slotkeeper.core.protocol.CommandReply.Result;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses what a deposed leader, or a leader that has changed its mind, still sends. Terms never go back, epochs of a shard
 * never go back, and nothing starts after its deadline. A repair has the epoch of the promotion that comes next: an order to
 * give up slots that arrives after that promotion was sent before it. The numbers seen live as long as the agent process.
 *
 * <p>Belongs to one agent; not thread-safe.
 */
public final class CommandGuard {
    private static final int REMEMBERED = 1000;

    private final Set<Long> known = new LinkedHashSet<>();
    private long knownTerm;
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<String, Long> promotions = new HashMap<>();
    private long term;

    /** Why a command is not carried out. */
    public record Refusal(Result result, String text) {}

    /**
     * Whether a command of a leader has come for the first time; it is remembered. What the network brings once more must not be
     * carried out: a newer order may have been since. Any coordinator may ask for a report or dismiss the agent, and
     * as often as it likes.
     */
    public boolean isNew(GuardedOrder command) {
        if (command.order() instanceof Order.Report || command.order() instanceof Order.Dismiss) {
            return true;
        }
        if (command.guard().term() > knownTerm) {
            knownTerm = command.guard().term();
            known.clear();
        }
        if (known.size() == REMEMBERED) {
            known.remove(known.iterator().next());
        }
        return command.guard().term() < knownTerm || known.add(command.id());
    }

    /**
     * Judges a command and remembers its numbers. May be asked again for the same command before a later step.
     *
     * @param now the agent's monotonic clock, in nanoseconds
     */
    public Optional<Refusal> check(GuardedOrder command, long now) {
        Guard guard = command.guard();
        if (command.order() instanceof Order.Survey) {
            // Whoever wants to take the nodes over may ask, and does not lead yet.
            return late(guard, now);
        }
        if (guard.term() < term) {
            return stale("the command is of term " + Rank.text(guard.term()) + ", but term " + Rank.text(term)
                    + " was seen; only the newest leader's commands are obeyed");
        }
        term = guard.term();
        if (!guard.shard().isEmpty()) {
            long epoch = epochs.getOrDefault(guard.shard(), 0L);
            if (guard.epoch() < epoch) {
                return stale("the command is of epoch " + Rank.text(guard.epoch()) + " of shard " + guard.shard()
                        + ", but epoch " + Rank.text(epoch) + " was seen; read the shard's state and decide again");
            }
            epochs.put(guard.shard(), guard.epoch());
        }
        Optional<Refusal> late = late(guard, now);
        return late.isPresent() ? late : overtaken(command);
    }

    /** The highest rank of a term that was seen. */
    public long obeyed() {
        return term;
    }

    private Optional<Refusal> overtaken(GuardedOrder command) {
        Guard guard = command.guard();
        if (command.order() instanceof Order.Promote) {
            promotions.put(guard.shard(), guard.epoch());
        }
        boolean givesUp = command.order() instanceof Order.Yield
                || command.order() instanceof Order.Follow
                || command.order() instanceof SlotOrder.DisownSlots
                || command.order() instanceof SlotOrder.SetSlots;
        return givesUp && promotions.getOrDefault(guard.shard(), -1L) == guard.epoch()
                ? stale("the node was promoted in epoch " + Rank.text(guard.epoch()) + " of shard " + guard.shard()
                        + " after the command was sent; read the shard's state and decide again")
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

package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClaimTable;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Corrects nodes that still attribute slots to their former owners.
 *
 * <p>On Redis 6.2, a node that was down during a migration can keep such a view forever. It trusts the former owner as
 * long as that node has the higher config epoch, even if it no longer claims the slot. The stale node cannot be
 * promoted. As soon as the former owner takes a new epoch, the stale node would also make the current owner give up the
 * slots and their keys.
 *
 * <p>The primaries therefore raise their config epochs one after another, lowest epoch first. The order matters: a
 * former owner has a higher epoch than the current owner, and must not raise it before the current owner does.
 */
final class StaleSlotViews {
    private static final long TURN_MILLIS = 1000;
    /** The backoff after a round that did not help. The operator has to investigate. */
    private static final long BACKOFF_MILLIS = 600_000;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final Leases leases;
    private Optional<Long> sinceNanos = Optional.empty();
    private Optional<Long> turnNanos = Optional.empty();
    private final Set<NodeId> renewed = new HashSet<>();
    private boolean commandPending;
    private boolean reported;
    /** The number of complete rounds that did not help. */
    private int rounds;

    StaleSlotViews(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.leases = leases;
    }

    void tick() {
        Optional<Node> staleNode = staleNode();
        if (staleNode.isEmpty()) {
            reset();
            return;
        }
        long since = sinceNanos.orElseGet(context.now()::nanos);
        sinceNanos = Optional.of(since);
        boolean backingOff = turnNanos
                .filter(last -> context.now().millisSince(last) < (isRoundComplete() ? BACKOFF_MILLIS : TURN_MILLIS))
                .isPresent();
        if (commandPending || backingOff || context.now().millisSince(since) < SlotRepair.RENEW_CLAIM.delayMillis()) {
            return;
        }
        if (isRoundComplete()) {
            renewed.clear();
            if (rounds++ == 0) {
                recordInHistory(
                        Effect.ReportEvent.Level.WARNING,
                        staleNode.get(),
                        "OLD_VIEW_KEPT",
                        " still attributes slots to their former owners, although all primaries have announced their slots again. Check that the other nodes can reach its cluster bus port.");
            }
        }
        if (!reported) {
            reported = true;
            recordInHistory(
                    Effect.ReportEvent.Level.INFO,
                    staleNode.get(),
                    "OLD_VIEW",
                    " attributes slots to their former owners. All primaries will announce their slots again with a higher config epoch.");
        }
        primaries()
                .filter(shard -> !renewed.contains(shard.primary().id()))
                .min(Comparator.comparingLong(this::epochOf))
                .ifPresent(this::renew);
    }

    private boolean isRoundComplete() {
        return renewed.size() >= context.state().map().shards().size();
    }

    private Stream<Shard> primaries() {
        return context.state().map().shards().stream();
    }

    private long epochOf(Shard shard) {
        return ClaimTable.epochOf(context.observed(shard.primary()));
    }

    /** Raises the primary's config epoch, and spreads it by a handshake with all nodes. */
    private void renew(Shard shard) {
        Node primary = shard.primary();
        if (!maySendCommand(primary)) {
            return;
        }
        commandPending = true;
        sendCommand(shard, new AgentCommand.BumpEpoch(0), raised -> {
            if (!raised.done() || !maySendCommand(primary)) {
                endTurn();
                return;
            }
            SlotStateChange own = new SlotStateChange(SlotStateChange.Kind.NODE, shard.slots(), primary.id());
            sendCommand(shard, new SlotCommand.SetSlots(List.of(own)), announced -> {
                endTurn();
                renewed.add(primary.id());
            });
        });
    }

    /** Returns whether the node is certain to still be the primary. A former primary must never raise its epoch. */
    private boolean maySendCommand(Node primary) {
        return leases.maySendCommand(primary)
                && leases.isLeadershipFresh()
                && primaries().anyMatch(shard -> shard.primary().equals(primary) && isSettled(shard));
    }

    private void endTurn() {
        commandPending = false;
        turnNanos = Optional.of(context.now().nanos());
    }

    private void recordInHistory(Effect.ReportEvent.Level level, Node node, String code, String text) {
        String shard = context.state().map().shardOf(node.id()).orElseThrow().id();
        context.recordEvent(level, shard, code, context.observed(node).name() + text);
    }

    private void sendCommand(Shard shard, AgentCommand command, Consumer<CommandOutcome> callback) {
        dispatcher.send(SlotRepair.RENEW_CLAIM, RepairIntent.onPrimary(shard, command), callback);
    }

    /**
     * Returns a node whose view of the slot owners differs from the primaries' own claims. The result is empty unless
     * those claims match the slot map and no operation is unfinished.
     */
    private Optional<Node> staleNode() {
        if (context.state().operations().hasLive() || allAgree() || !primaries().allMatch(this::isSettled)) {
            return Optional.empty();
        }
        List<Node> nodes = primaries()
                .flatMap(Shard::nodes)
                .filter(node -> digest(node).isPresent())
                .toList();
        Map<NodeId, SlotSet> claims = new HashMap<>();
        primaries()
                .filter(shard -> !shard.slots().isEmpty())
                .forEach(shard -> claims.put(shard.primary().id(), shard.slots()));
        Optional<Long> expected = Optional.of(ViewDigest.of(claims));
        return nodes.stream().filter(node -> !digest(node).equals(expected)).findFirst();
    }

    private boolean allAgree() {
        Set<Long> digests = new HashSet<>();
        return primaries()
                .map(context::view)
                .noneMatch(shard -> shard.anyNode(node -> {
                    node.reportedState()
                            .filter(nodeState -> node.isUp())
                            .ifPresent(nodeState -> digests.add(nodeState.viewDigest()));
                    return digests.size() > 1;
                }));
    }

    private boolean isSettled(Shard shard) {
        ObservedNode primary = context.observed(shard.primary());
        return shard.state() == ShardState.ACTIVE
                && context.state().election(shard.id()).isEmpty()
                && !context.isBlacklisted(shard.primary())
                && primary.isUpAs(NodeRole.PRIMARY)
                && primary.reports(nodeState -> nodeState.slots().equals(shard.slots()));
    }

    private Optional<Long> digest(Node node) {
        ObservedNode observed = context.observed(node);
        return observed.isUp() ? observed.reportedState().map(ReportedNodeState::viewDigest) : Optional.empty();
    }

    private void reset() {
        sinceNanos = Optional.empty();
        turnNanos = Optional.empty();
        renewed.clear();
        commandPending = false;
        reported = false;
        rounds = 0;
    }
}

package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.ClaimTable;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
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
    private static final long REST_MILLIS = 600_000;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final Leases leases;
    private Optional<Long> sinceNanos = Optional.empty();
    private Optional<Long> turnNanos = Optional.empty();
    private final Set<NodeId> renewed = new HashSet<>();
    private boolean ordering;
    private boolean told;
    /** The number of complete rounds that did not help. */
    private int rounds;

    StaleSlotViews(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.leases = leases;
    }

    void tick() {
        Optional<Node> mistaken = mistaken();
        if (mistaken.isEmpty()) {
            forget();
            return;
        }
        long since = sinceNanos.orElseGet(context.now()::nanos);
        sinceNanos = Optional.of(since);
        boolean rests = turnNanos
                .filter(last -> context.now().millisSince(last) < (isOver() ? REST_MILLIS : TURN_MILLIS))
                .isPresent();
        if (ordering || rests || context.now().millisSince(since) < SlotRepair.RENEW_CLAIM.delayMillis()) {
            return;
        }
        if (isOver()) {
            renewed.clear();
            if (rounds++ == 0) {
                say(
                        Effect.Note.Level.WARNING,
                        mistaken.get(),
                        "OLD_VIEW_KEPT",
                        " still attributes slots to their former owners, although all primaries have announced their slots again. Check that the other nodes can reach its cluster bus port.");
            }
        }
        if (!told) {
            told = true;
            say(
                    Effect.Note.Level.INFO,
                    mistaken.get(),
                    "OLD_VIEW",
                    " attributes slots to their former owners. All primaries will announce their slots again with a higher config epoch.");
        }
        primaries()
                .filter(shard -> !renewed.contains(shard.primary().id()))
                .min(Comparator.comparingLong(this::epochOf))
                .ifPresent(this::renew);
    }

    private boolean isOver() {
        return renewed.size() >= context.state().map().shards().size();
    }

    private Stream<Shard> primaries() {
        return context.state().map().shards().stream();
    }

    private long epochOf(Shard shard) {
        return ClaimTable.epochOf(context.sight(shard.primary()));
    }

    /** Raises the primary's config epoch, and spreads it by a handshake with all nodes. */
    private void renew(Shard shard) {
        Node primary = shard.primary();
        if (!mayOrder(primary)) {
            return;
        }
        ordering = true;
        order(shard, new Order.BumpEpoch(0), raised -> {
            if (!raised.done() || !mayOrder(primary)) {
                ended();
                return;
            }
            SlotMark own = new SlotMark(SlotMark.Kind.NODE, shard.slots(), primary.id());
            order(shard, new SlotOrder.SetSlots(List.of(own)), heard -> {
                ended();
                renewed.add(primary.id());
            });
        });
    }

    /** Returns whether the node is certain to still be the primary. A former primary must never raise its epoch. */
    private boolean mayOrder(Node primary) {
        return leases.mayOrder(primary)
                && leases.isLeadershipFresh()
                && primaries().anyMatch(shard -> shard.primary().equals(primary) && isSettled(shard));
    }

    private void ended() {
        ordering = false;
        turnNanos = Optional.of(context.now().nanos());
    }

    private void say(Effect.Note.Level level, Node node, String code, String text) {
        String shard = context.state().map().shardOf(node.id()).orElseThrow().id();
        context.note(level, shard, code, context.sight(node).name() + text);
    }

    private void order(Shard shard, Order command, Consumer<CommandOutcome> then) {
        dispatcher.send(SlotRepair.RENEW_CLAIM, RepairIntent.onPrimary(shard, command), then);
    }

    /**
     * Returns a node whose view of the slot owners differs from the primaries' own claims. The result is empty unless
     * those claims match the slot map and no operation is unfinished.
     */
    private Optional<Node> mistaken() {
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
        Optional<Long> right = Optional.of(ViewDigest.of(claims));
        return nodes.stream().filter(node -> !digest(node).equals(right)).findFirst();
    }

    private boolean allAgree() {
        Set<Long> digests = new HashSet<>();
        return primaries()
                .map(context::view)
                .noneMatch(shard -> shard.anyNode(node -> {
                    node.view().filter(view -> node.isUp()).ifPresent(view -> digests.add(view.viewDigest()));
                    return digests.size() > 1;
                }));
    }

    private boolean isSettled(Shard shard) {
        NodeSight primary = context.sight(shard.primary());
        return shard.state() == ShardState.ACTIVE
                && context.state().election(shard.id()).isEmpty()
                && !context.isBanned(shard.primary())
                && primary.isUpAs(NodeRole.PRIMARY)
                && primary.view()
                        .filter(view -> view.slots().equals(shard.slots()))
                        .isPresent();
    }

    private Optional<Long> digest(Node node) {
        NodeSight sight = context.sight(node);
        return sight.isUp() ? sight.view().map(NodeView::viewDigest) : Optional.empty();
    }

    private void forget() {
        sinceNanos = Optional.empty();
        turnNanos = Optional.empty();
        renewed.clear();
        ordering = false;
        told = false;
        rounds = 0;
    }
}

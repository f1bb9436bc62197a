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
 * Has nodes believe in the owners of all slots when they hold on to former ones. A node that was down while slots moved may do that for
 * ever on Redis 6.2: it believes whoever had a slot as long as that one's config epoch is the higher one, whether it still claims the slot or
 * not. It could not be promoted, and as soon as the former owner takes a new epoch it would have the present one give the slots up, with
 * all keys.
 *
 * <p>So the primaries renew their claims one after the other, the one with the lowest config epoch first: who is taken for the owner of
 * another one's slots has a higher epoch than that one, and must not raise it before.
 */
final class StaleSlotViews {
    private static final long TURN_MILLIS = 1000;
    /** It did not help: somebody else has to look. */
    private static final long REST_MILLIS = 600_000;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final Leases leases;
    private Optional<Long> sinceNanos = Optional.empty();
    private Optional<Long> turnNanos = Optional.empty();
    private final Set<NodeId> renewed = new HashSet<>();
    private boolean ordering;
    private boolean told;
    /** How often all have renewed their claims, in vain. */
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
                        " still holds on to former owners of slots. Look whether the other nodes reach its cluster bus port.");
            }
        }
        if (!told) {
            told = true;
            say(
                    Effect.Note.Level.INFO,
                    mistaken.get(),
                    "OLD_VIEW",
                    " holds on to former owners of slots; all primaries renew their claims.");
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

    /** A new config epoch, and a handshake with everybody, which carries it. */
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

    /** Nobody else may have been promoted meanwhile: a former primary must renew nothing. */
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

    private void order(Shard shard, Order order, Consumer<CommandOutcome> then) {
        dispatcher.send(SlotRepair.RENEW_CLAIM, RepairIntent.onPrimary(shard, order), then);
    }

    /** A node that believes something else than all primaries say of themselves; none unless those agree with the map, and nothing moves. */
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

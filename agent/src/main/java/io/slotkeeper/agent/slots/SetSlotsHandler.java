package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.SlotLanes.SlotRequest;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sets the owner or the migration state of slots on a primary with {@code CLUSTER SETSLOT}. Slots that already have the
 * requested state are skipped, because Valkey blocks the connection for a millisecond or more after each command while
 * it waits for its replicas. A replica learns slot owners only from primaries, so on a replica the handler just waits
 * for that.
 */
public record SetSlotsHandler(Vertx vertx, NodeWatch node, SlotLanes lanes) {
    private static final long TIMEOUT_NANOS = 2_000_000_000L;
    /** Nodes perform handshakes ten times a second, and each poll costs a full {@code CLUSTER NODES}. */
    private static final long POLL_MILLIS = 25;
    /** Large enough to make the round trip negligible, and small enough to notice newer commands between batches. */
    private static final int BATCH_SIZE = 200;

    private static final String HOLDS_KEYS_ERROR = "still hold keys";

    public Future<Outcome> handle(SlotCommand.SetSlots command, Validity validity) {
        Future<Outcome> done = Future.succeededFuture(Outcome.DONE);
        for (SlotStateChange stateChange : command.slotStates()) {
            done = done.compose(
                    before -> before.text().isEmpty() ? set(stateChange, validity) : Future.succeededFuture(before));
        }
        return done;
    }

    private Future<Outcome> set(SlotStateChange stateChange, Validity validity) {
        boolean own = node.is(view -> view.id().equals(stateChange.node()));
        if (node.isReplica()) {
            return stateChange.kind() == SlotStateChange.Kind.NODE
                    ? awaitGossip(stateChange, System.nanoTime())
                    : Future.succeededFuture(
                            Outcome.failed("the node is a replica; slot states can be set only on a primary"));
        }
        if (stateChange.kind() == SlotStateChange.Kind.IMPORTING) {
            return raiseEpoch().compose(raised -> applyToPrimary(stateChange, validity));
        }
        if (stateChange.kind() == SlotStateChange.Kind.NODE && own) {
            return applyToPrimary(stateChange, validity)
                    .compose(outcome -> announce(stateChange).map(refreshed -> outcome));
        }
        return stateChange.kind() == SlotStateChange.Kind.STABLE && !own
                ? clearIfEmpty(stateChange, validity)
                : applyToPrimary(stateChange, validity);
    }

    /**
     * Announces the node's slots to all other nodes. A node that takes slots without importing them does not announce
     * them by itself.
     */
    private Future<List<NodeReply>> announce(SlotStateChange stateChange) {
        return node.clusterNodes()
                .map(nodes -> SlotRequests.meetAll(nodes, stateChange.node()))
                .filter(requests -> !requests.isEmpty())
                .map(node::run)
                .orElse(Future.succeededFuture(List.of()));
    }

    /**
     * Raises the config epoch when the import starts, and sends it to the replicas at once with {@code CLUSTER MEET}.
     * Otherwise the node would raise its epoch on taking over the slots, and might die before its replicas learned of
     * that. A replica would then be promoted with the same epoch, and the node could take the shard back when it
     * returns.
     */
    private Future<List<NodeReply>> raiseEpoch() {
        List<RedisRequest> requests = new ArrayList<>(List.of(SlotRequests.BUMP_EPOCH));
        node.clusterNodes()
                .ifPresent(nodes -> nodes.lines().stream()
                        .filter(line ->
                                line.primary().equals(Optional.of(nodes.myself().id()))
                                        && !line.host().isEmpty())
                        .forEach(line -> requests.add(SlotRequests.meet(line))));
        return node.run(requests);
    }

    private Future<Outcome> applyToPrimary(SlotStateChange stateChange, Validity validity) {
        long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
        return node.refresh()
                .compose(read -> sendInBatches(missingRequests(stateChange), deadlineNanos, validity))
                .compose(outcome -> node.refresh().map(refreshed -> outcome.markFresh()));
    }

    /**
     * Sends the requests in batches until the deadline. The rest is sent when the command is repeated, unless a newer
     * command has arrived.
     */
    private Future<Outcome> sendInBatches(List<SlotRequest> slotRequests, long deadlineNanos, Validity validity) {
        if (slotRequests.isEmpty()) {
            return Future.succeededFuture(Outcome.DONE);
        }
        if (System.nanoTime() - deadlineNanos > 0) {
            return Future.succeededFuture(Outcome.failed(
                    "the node is slow to run CLUSTER SETSLOT; the remaining slots are set on the next attempt"));
        }
        Optional<Refusal> refusal = validity.refusal();
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failed(refusal.get().text()));
        }
        List<SlotRequest> batch = slotRequests.subList(0, Math.min(BATCH_SIZE, slotRequests.size()));
        return lanes.send(batch).compose(replies -> {
            Outcome outcome = outcome(batch, replies);
            return outcome.text().isEmpty()
                    ? sendInBatches(slotRequests.subList(batch.size(), slotRequests.size()), deadlineNanos, validity)
                    : Future.succeededFuture(outcome);
        });
    }

    private static Outcome outcome(List<SlotRequest> slotRequests, List<NodeReply> replies) {
        for (int i = 0; i < replies.size(); i++) {
            NodeReply reply = replies.get(i);
            if (reply.isError()) {
                int slot = slotRequests.get(i).slot();
                return Outcome.failed(
                        reply.error().contains(HOLDS_KEYS_ERROR)
                                ? KeysLeft.message(slot)
                                : "the node refused to set slot " + slot + ": " + reply.error());
            }
        }
        return Outcome.DONE;
    }

    /**
     * Returns the requests for the slots that do not have the requested state yet, according to the latest
     * {@code CLUSTER NODES}.
     */
    private List<SlotRequest> missingRequests(SlotStateChange stateChange) {
        List<OpenSlotGroup> marked =
                node.clusterNodes().map(nodes -> nodes.myself().openSlots()).orElse(List.of());
        SlotSet open = OpenSlotGroup.all(marked);
        SlotSet owned =
                node.clusterNode(stateChange.node()).map(ClusterNodeLine::slots).orElse(SlotSet.empty());
        SlotSet upToDate = switch (stateChange.kind()) {
            case NODE -> owned.minus(open);
            case STABLE -> SlotSet.all().minus(open);
            case IMPORTING ->
                owned.intersect(OpenSlotGroup.all(marked.stream()
                        .filter(group -> group.direction() == OpenSlotGroup.Direction.IMPORTING
                                && group.peer().equals(stateChange.node()))
                        .toList()));
            case MIGRATING -> SlotSet.empty();
        };
        boolean importing = stateChange.kind() == SlotStateChange.Kind.IMPORTING;
        return stateChange.slots().minus(upToDate).stream()
                .boxed()
                .flatMap(slot -> (importing && owned.contains(slot)
                                ? Stream.of(
                                        SlotRequests.setMigrationState(stateChange.kind(), slot, stateChange.node()))
                                : SlotRequests.set(stateChange.kind(), slot, stateChange.node()).stream())
                        .map(request -> new SlotRequest(slot, request)))
                .toList();
    }

    /**
     * Clears the state of slots that the node does not own. Fails if the node holds a key in them, which a client may
     * have created during the migration.
     */
    private Future<Outcome> clearIfEmpty(SlotStateChange stateChange, Validity validity) {
        int[] slots = stateChange.slots().stream().toArray();
        List<RedisRequest> counts = SlotRequests.count(stateChange.slots());
        return node.serving().run(counts).compose(replies -> {
            for (int i = 0; i < slots.length; i++) {
                if (replies.get(i).number() > 0) {
                    return Future.succeededFuture(Outcome.failed(KeysLeft.message(slots[i])));
                }
            }
            return OtherDatabases.count(node, stateChange.slots())
                    .compose(others -> others.keys() == 0
                            ? applyToPrimary(stateChange, validity)
                            : Future.succeededFuture(Outcome.failed(
                                    KeysLeft.message(others.slots().first()))));
        });
    }

    private Future<Outcome> awaitGossip(SlotStateChange stateChange, long startNanos) {
        return node.refresh().compose(read -> {
            if (knowsOwner(stateChange)) {
                return Future.succeededFuture(Outcome.DONE_FRESH);
            }
            if (System.nanoTime() - startNanos > TIMEOUT_NANOS) {
                return Future.succeededFuture(Outcome.failed(
                        "the replica has not yet learned that " + stateChange.node() + " owns the slots"));
            }
            return vertx.timer(POLL_MILLIS).compose(tick -> awaitGossip(stateChange, startNanos));
        });
    }

    private boolean knowsOwner(SlotStateChange stateChange) {
        return node.clusterNode(stateChange.node())
                .filter(line -> line.slots().containsAll(stateChange.slots()))
                .isPresent();
    }
}

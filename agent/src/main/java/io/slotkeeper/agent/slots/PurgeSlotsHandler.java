package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotCopy;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.KeyLister.SlotKeyCount;
import io.slotkeeper.agent.slots.SlotLanes.SlotRequest;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes leftover keys from slots that the node does not own (see {@link KeyLister#deleteAll} and {@link ReplicaLeftovers}). The
 * slots are set to IMPORTING meanwhile, because the node otherwise refuses to delete their keys, and Redis 8.4 also
 * hides them. Connections that are still copying keys into the slots are closed first.
 */
public final class PurgeSlotsHandler {
    /** The error for setting a slot that the node owns to IMPORTING. The keys of such a slot are never hidden. */
    private static final String ALREADY_OWNER_ERROR = "already the owner";

    private static final Pattern COPY_CONNECTION =
            Pattern.compile("^id=(\\d+) .* name=" + SlotCopy.CONNECTION_NAME + "([0-9,-]+) ", Pattern.MULTILINE);

    /**
     * How long to wait for blocked clients. Redis redirects them to the key's new owner about once a second. If the key
     * is deleted before that, the client is notified that the key no longer exists.
     */
    private static final long REDIRECT_WAIT_MILLIS = 1100;

    /** The agents' own blocked connections are lease timers. */
    private static final Pattern BLOCKED_CLIENT =
            Pattern.compile(" name=(?!slotkeeper-agent )[^\\n]* flags=[A-Za-z]*b");

    private static final RedisRequest CLIENT_LIST = RedisRequest.of("CLIENT", "LIST", "TYPE", "normal");

    private final Vertx vertx;
    private final NodeCommands node;
    private final SlotLanes lanes;
    private final ReplicaLeftovers replicas;
    /**
     * For each running purge, the slots in which the node had keys at the start. Clients that were blocked on those
     * keys have been redirected.
     */
    private final Map<SlotSet, SlotSet> initiallyNonEmpty = new HashMap<>();

    public PurgeSlotsHandler(Vertx vertx, AgentOptions options, NodeCommands node, SlotLanes lanes) {
        this.replicas = new ReplicaLeftovers(vertx, options, node);
        this.vertx = vertx;
        this.node = node;
        this.lanes = lanes;
    }

    public Future<Outcome> handle(SlotCommand.PurgeSlots command, Validity validity) {
        long deadlineNanos = System.nanoTime() + command.maxMillis() * 1_000_000;
        return node.run(CLIENT_LIST)
                .compose(clients -> killCopyConnections(clients.text(), command.slots()))
                .compose(ended -> countAndPurge(command, validity, deadlineNanos))
                .recover(Outcome::fromFailure);
    }

    /**
     * Counts the keys again, regardless of earlier counts, and purges what is left. On a server that hides keys, the
     * count is valid only if the slots could be set to IMPORTING.
     */
    private Future<Outcome> countAndPurge(SlotCommand.PurgeSlots command, Validity validity, long deadlineNanos) {
        return HiddenKeys.areHiddenBy(node)
                .compose(hides -> revealKeys(command, hides)
                        .compose(refused -> refused.map(Future::succeededFuture)
                                .orElseGet(() -> count(command.slots(), hides)
                                        .compose(
                                                nonEmpty -> purge(command, validity, nonEmpty, deadlineNanos),
                                                Outcome::fromFailure))));
    }

    /** Makes hidden keys visible. Returns empty on success, or else the failure. */
    private Future<Optional<Outcome>> revealKeys(SlotCommand.PurgeSlots command, boolean hides) {
        return hides
                ? node.run(importingRequests(command))
                        .map(marked -> firstFailure(
                                marked.stream().filter(reply -> !reply.error().contains(ALREADY_OWNER_ERROR))))
                : Future.succeededFuture(Optional.empty());
    }

    private Future<List<SlotKeyCount>> count(SlotSet slots, boolean hides) {
        return node.run(SlotRequests.count(slots))
                .map(counts -> SlotKeyCount.of(slots, counts))
                .compose(nonEmpty -> hides && nonEmpty.isEmpty()
                        ? HiddenKeys.requireVisible(node, slots).map(nonEmpty)
                        : Future.succeededFuture(nonEmpty));
    }

    private static Optional<Outcome> firstFailure(Stream<NodeReply> marked) {
        return marked.filter(NodeReply::isError)
                .findFirst()
                .map(refused -> Outcome.failed("the leftover keys cannot be deleted: " + refused.error()));
    }

    private static List<RedisRequest> importingRequests(SlotCommand.PurgeSlots command) {
        return command.slots().stream()
                .mapToObj(slot -> SlotRequests.setMigrationState(SlotStateChange.Kind.IMPORTING, slot, command.owner()))
                .toList();
    }

    private Future<?> killCopyConnections(String clients, SlotSet slots) {
        List<RedisRequest> kills = COPY_CONNECTION
                .matcher(clients)
                .results()
                .filter(copy -> SlotSet.parse(copy.group(2)).intersects(slots))
                .map(copy -> RedisRequest.of("CLIENT", "KILL", "ID", copy.group(1)))
                .toList();
        return kills.isEmpty() ? Future.succeededFuture() : node.run(kills);
    }

    private Future<Outcome> purge(
            SlotCommand.PurgeSlots command, Validity validity, List<SlotKeyCount> nonEmpty, long deadlineNanos) {
        if (nonEmpty.isEmpty()) {
            return purgeReplicas(command, validity);
        }
        if (!initiallyNonEmpty.containsKey(command.slots())) {
            initiallyNonEmpty.put(
                    command.slots(), SlotSet.ofSlots(nonEmpty.stream().mapToInt(SlotKeyCount::slot)));
            return node.run(CLIENT_LIST)
                    .compose(clients -> BLOCKED_CLIENT.matcher(clients.text()).find()
                            ? vertx.timer(REDIRECT_WAIT_MILLIS).<Void>mapEmpty()
                            : Future.<Void>succeededFuture())
                    .compose(waited -> validity.requireValid())
                    .compose(permitted -> purge(command, validity, nonEmpty, deadlineNanos), Outcome::fromFailure);
        }
        return whileImporting(
                command,
                nonEmpty,
                () -> KeyLister.deleteAll(node, names -> KeyLister.unlink(node, names), nonEmpty, deadlineNanos)
                        .compose(inTime -> inTime ? countAndPurge(command, validity, deadlineNanos) : unfinished()));
    }

    /**
     * Deletes keys that only replicas still hold. Gossip deletes either all keys of a slot or none, so only slots that
     * were already empty on the primary are checked.
     */
    private Future<Outcome> purgeReplicas(SlotCommand.PurgeSlots command, Validity validity) {
        SlotSet untouched = command.slots().minus(initiallyNonEmpty.getOrDefault(command.slots(), SlotSet.empty()));
        return replicas.find(untouched)
                .compose(found -> found.isEmpty()
                        ? close(command)
                        : validity.requireValid().compose(permitted -> purgeReplica(command, found.get())))
                .recover(Outcome::fromFailure);
    }

    /**
     * Deletes one replica's leftover keys. The time limit starts only now, because a slow replica might otherwise use
     * it up on every attempt.
     */
    private Future<Outcome> purgeReplica(SlotCommand.PurgeSlots command, ReplicaLeftovers.Found found) {
        long deadlineNanos = System.nanoTime() + command.maxMillis() * 1_000_000;
        return whileImporting(
                command,
                found.slots(),
                () -> replicas.delete(found, deadlineNanos)
                        .compose(possible -> possible ? unfinished() : close(command)));
    }

    private Future<Outcome> whileImporting(
            SlotCommand.PurgeSlots command, List<SlotKeyCount> nonEmpty, Supplier<Future<Outcome>> delete) {
        return setImporting(command, nonEmpty.stream().map(SlotKeyCount::slot).toList())
                .compose(marked -> firstFailure(marked.stream())
                        .map(Future::succeededFuture)
                        .orElseGet(delete));
    }

    /**
     * Sets the slots to IMPORTING, skipping those that already are. On Valkey this may take longer than one command
     * allows, and the next command must make progress.
     *
     * <p>A node refuses all commands for a slot without a known owner, for example after the previous owner has become
     * a replica. While it imports a slot, it does not learn a new owner by gossip. Unassigned slots are therefore
     * assigned to their owner explicitly.
     */
    private Future<List<NodeReply>> setImporting(SlotCommand.PurgeSlots command, List<Integer> slots) {
        return SlotRequests.readNodes(node).compose(nodes -> {
            if (nodes.myself().primary().isPresent()) {
                return Future.succeededFuture(List.of(NodeReply.error("the node is a replica")));
            }
            SlotSet owned = nodes.assignedSlots();
            // Do not skip slots that the node owns: it refuses to set them to IMPORTING, and that error protects their
            // keys.
            SlotSet marked =
                    nodes.myself().importingSlots().minus(nodes.myself().slots());
            List<SlotRequest> slotRequests = new ArrayList<>();
            for (int slot : slots) {
                if (!owned.contains(slot)) {
                    SlotRequests.set(SlotStateChange.Kind.IMPORTING, slot, command.owner())
                            .forEach(request -> slotRequests.add(new SlotRequest(slot, request)));
                } else if (!marked.contains(slot)) {
                    slotRequests.add(new SlotRequest(
                            slot,
                            SlotRequests.setMigrationState(SlotStateChange.Kind.IMPORTING, slot, command.owner())));
                }
            }
            return slotRequests.isEmpty() ? Future.succeededFuture(List.of()) : lanes.send(slotRequests);
        });
    }

    private static Future<Outcome> unfinished() {
        return Future.succeededFuture(Outcome.doneWithLeft(1));
    }

    /**
     * Clears the IMPORTING state and waits until a replica has received the deletions, so that a promoted replica does
     * not hold the keys either.
     */
    private Future<Outcome> close(SlotCommand.PurgeSlots command) {
        initiallyNonEmpty.remove(command.slots());
        return SlotRequests.readNodes(node)
                .map(nodes -> OpenSlotGroup.all(nodes.myself().openSlots()).intersect(command.slots()))
                // Clear all slots, not only the open ones: a Valkey replica may keep an IMPORTING state that its
                // primary has lost.
                .compose(openSlots -> openSlots.isEmpty()
                        ? Future.succeededFuture()
                        : lanes.send(command.slots().stream()
                                .mapToObj(slot -> new SlotRequest(slot, SlotRequests.setStable(slot)))
                                .toList()))
                .compose(closed -> ReplicaConfirmation.await(node, info -> info.onlineReplicas() > 0))
                .map(confirmed -> Outcome.doneWithLeft(confirmed ? 0 : 1));
    }
}

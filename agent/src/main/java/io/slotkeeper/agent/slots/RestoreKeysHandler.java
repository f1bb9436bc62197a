package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.LocalKeyCursor;
import io.slotkeeper.agent.copy.MigrationErrors;
import io.slotkeeper.agent.copy.MigrationSockets;
import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Keeps a {@link KeyRestore} for each slot batch from one command to the next.
 *
 * <p>An owner that has received only some of its lost keys looks like an owner whose clients have deleted the rest. The
 * first command therefore only detects the loss. Both the agent and the leader record the loss before any key is sent,
 * so either of them may be replaced afterwards.
 */
public final class RestoreKeysHandler {
    /**
     * A restore is closed if no command has completed for this long. Either the leader has moved on, or a node hangs.
     */
    private static final long IDLE_TIMEOUT_MILLIS = 10_000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final FinishedCopies finished;
    private final Map<SlotSet, KeyRestore> restores = new HashMap<>();

    public RestoreKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, FinishedCopies finished) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.finished = finished;
    }

    public Future<Outcome> handle(SlotCommand.RestoreKeys command) {
        KeyRestore active = restores.get(command.slots());
        if (active != null && active.owner.equals(command.owner())) {
            return active.toOutcome(active.restoreFor(command.maxMillis()));
        }
        if (active != null) {
            active.close();
        }
        KeyRestore restore = new KeyRestore(command);
        restores.put(command.slots(), restore);
        restore.keepAlive();
        return restore.toOutcome(restore.begin(finished.completionPoint(command.slots(), command.copyEnd())));
    }

    /**
     * Sends the new owner of some slots the keys that it has lost, one batch at a time. {@code PTTL} on the owner finds the
     * missing keys, and {@code MIGRATE … COPY} on the local node sends them without overwriting anything. The progress is
     * valid only as long as the connections last, because an owner that restarts may lose keys again. Runs on the agent's
     * event loop.
     */
    private final class KeyRestore {
        private static final long TIMEOUT_MILLIS = 1000;
        private static final String CONNECTION_NAME = "slotkeeper-restore";
        private final SlotSet slots;
        private final Endpoint owner;
        private final MigrateCommand migrate;
        private final LocalKeyCursor localKeys = new LocalKeyCursor();
        /** The slots whose keys have not been listed yet. */
        private SlotSet remainingSlots;
        /** All slots that need to be listed, including those that are already done. */
        private SlotSet slotsToCheck = SlotSet.empty();

        private Future<Integer> currentRun = Future.succeededFuture();
        private long idleTimer = -1;
        private final MigrationSockets sockets;
        private Connection toOwner;

        KeyRestore(SlotCommand.RestoreKeys command) {
            this.slots = command.slots();
            this.owner = command.owner();
            this.migrate = new MigrateCommand(owner, options.credentials());
            this.sockets = new MigrationSockets(vertx, options);
            this.remainingSlots = slots;
        }

        /**
         * Determines whether the owner may have lost keys, without sending any.
         *
         * @param copied the position in the owner's replication history at which it had all keys
         * @return the number of slots that must be checked
         */
        Future<Integer> begin(ReplicationPosition copied) {
            currentRun = sockets.toTarget(RedisAddress.of(owner), CONNECTION_NAME)
                    .compose(opened -> {
                        toOwner = opened;
                        return wereDeletedByClients(copied);
                    })
                    .compose(deleted -> deleted
                            ? Future.succeededFuture(slots)
                            : localKeys.open(sockets, CONNECTION_NAME).compose(open -> slotsWithoutKeys()))
                    .map(skippedSlots -> {
                        slotsToCheck = slots.minus(skippedSlots);
                        remainingSlots = slotsToCheck;
                        return remainingSlotCount();
                    });
            return currentRun;
        }

        /**
         * Returns the slots in which the local node has no keys. These are never set to IMPORTING, because Valkey might
         * then claim them. The result is empty on servers that hide keys, where a count of zero proves nothing.
         */
        private Future<SlotSet> slotsWithoutKeys() {
            int[] all = slots.stream().toArray();
            return HiddenKeys.areHiddenBy(node)
                    .compose(hides -> hides
                            ? Future.succeededFuture(SlotSet.empty())
                            : node.run(SlotRequests.count(slots))
                                    .map(counts -> SlotSet.ofSlots(IntStream.range(0, all.length)
                                            .filter(i -> !counts.get(i).isError()
                                                    && counts.get(i).number() == 0)
                                            .map(i -> all[i]))));
        }

        /**
         * Restores keys for the given time, and at least one batch. A call during a running call shares its result.
         *
         * @return the number of slots that are left
         */
        Future<Integer> restoreFor(long millis) {
            if (currentRun.isComplete()) {
                long deadline = System.nanoTime() + millis * 1_000_000;
                currentRun = Retry.until(() -> nextBatch()
                        .compose(this::restore)
                        .compose(sent -> verifyIfDone())
                        .map(verified -> remainingIfStopping(deadline)));
            }
            return currentRun;
        }

        private Future<Void> verifyIfDone() {
            return remainingSlotCount() == 0 ? HiddenKeys.requireVisible(node, slotsToCheck) : Future.succeededFuture();
        }

        private Optional<Integer> remainingIfStopping(long deadlineNanos) {
            return remainingSlotCount() == 0 || System.nanoTime() - deadlineNanos >= 0
                    ? Optional.of(remainingSlotCount())
                    : Optional.empty();
        }

        private int remainingSlotCount() {
            return remainingSlots.size() + (localKeys.hasMore() ? 1 : 0);
        }

        /**
         * Lists the next batch. A new slot is first set to IMPORTING, because a node cannot otherwise read keys in a slot
         * that it does not own.
         */
        private Future<List<Buffer>> nextBatch() {
            if (localKeys.hasMore()) {
                return localKeys.next();
            }
            int slot = remainingSlots.first();
            remainingSlots = remainingSlots.minus(SlotSet.of(SlotRange.of(slot)));
            return node.run(SlotRequests.setMigrationState(SlotStateChange.Kind.IMPORTING, slot, owner.id()))
                    .compose(marked -> marked.isError()
                            ? Future.failedFuture("the copies of slot " + slot + " cannot be read: " + marked.error())
                            : localKeys.first(slot));
        }

        private Future<Void> restore(List<Buffer> keys) {
            return keys.isEmpty() ? Future.succeededFuture() : findMissing(keys).compose(this::send);
        }

        private Future<Void> send(List<Buffer> keys) {
            if (keys.isEmpty()) {
                return Future.succeededFuture();
            }
            return migrate.resolveTarget(vertx)
                    .compose(resolved -> node.run(migrate.request(keys, TIMEOUT_MILLIS, "COPY")))
                    .compose(reply -> {
                        if (!reply.isError()) {
                            return Future.succeededFuture();
                        }
                        // A client has written one of the keys meanwhile. MIGRATE reports only the first error, so
                        // check the owner again.
                        return reply.error().contains("BUSYKEY")
                                ? restore(keys)
                                : Future.failedFuture(migrate.describeError(reply));
                    });
        }

        Future<Outcome> toOutcome(Future<Integer> run) {
            return run.andThen(left -> onRunEnded(left.succeeded() && left.result() > 0))
                    .map(Outcome::doneWithLeft)
                    .recover(Outcome::fromFailure);
        }

        private void onRunEnded(boolean hasMore) {
            if (!equals(restores.get(slots))) {
                return;
            }
            if (hasMore) {
                finished.markKeysLost(slots);
                keepAlive();
            } else {
                close();
            }
        }

        void keepAlive() {
            vertx.cancelTimer(idleTimer);
            idleTimer = vertx.setTimer(IDLE_TIMEOUT_MILLIS, over -> close());
        }

        /** Closes the connections. A running call fails. */
        void close() {
            restores.remove(slots);
            vertx.cancelTimer(idleTimer);
            localKeys.close();
            sockets.close();
        }

        /**
         * Returns whether all missing keys were deleted by clients rather than lost. That is the case if the owner's
         * replication history contains the point at which it had all keys. The result is false if the owner has no key at
         * all in the slots, because a node that is forced to give up slots deletes their keys itself.
         */
        private Future<Boolean> wereDeletedByClients(ReplicationPosition copied) {
            return toOwner.serving().readReplication().compose(info -> {
                if (!info.isPrimary()) {
                    return Future.failedFuture("the new owner of the slots is a replica");
                }
                return copied.isIn(info.text("master_replid"), info.offset(), info.resumed())
                        ? toOwner.run(SlotRequests.count(slots))
                                .compose(counts -> NodeReply.requireAccepted(
                                        counts,
                                        error -> "the new owner of the slots refused to count its keys: " + error))
                                .map(counts -> counts.stream().anyMatch(count -> count.number() > 0))
                        : Future.succeededFuture(false);
            });
        }

        /**
         * Returns those of the keys that the owner lacks. Fails on an error reply, for example if the node does not own their slot. {@code PTTL} is
         * used because the agents' ACL user is allowed to run it.
         */
        private Future<List<Buffer>> findMissing(List<Buffer> keys) {
            return toOwner.run(keys.stream()
                            .map(key -> RedisRequest.of("PTTL").arg(key))
                            .toList())
                    .compose(replies -> NodeReply.requireAccepted(replies, MigrationErrors::ofTarget))
                    .map(replies -> IntStream.range(0, keys.size())
                            .filter(i -> replies.get(i).isMissingKey())
                            .mapToObj(keys::get)
                            .toList());
        }
    }
}

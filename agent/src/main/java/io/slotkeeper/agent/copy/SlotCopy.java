package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.core.migrate.CopyFlowControl;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the copy phase of a slot migration for one slot batch, until the target is ready for the cutover.
 *
 * <pre>
 * listing     lists all keys of the slots, a few slots at a time, and copies them
 * following   copies again the keys that changed after their slot was listed, until few are left
 * finishing   with writes paused, reads the replication stream up to the last write and copies the keys that it names
 * </pre>
 *
 * <p>The copy makes progress only while a command from the leader is running. It closes itself if no further command
 * arrives. That timeout is long, because no command arrives while a big key blocks the node. Runs on the agent's event
 * loop.
 */
public final class SlotCopy {
    /** The prefix of the client name of the connection to the target. The slots are appended to it. */
    public static final String CONNECTION_NAME = "slotkeeper-copy:";

    private static final long REPLICA_WAIT_MILLIS = 500;

    private final Vertx vertx;
    private final NodeCommands node;
    private final SlotCommand.CopySlots command;
    private final CopyConnections connections;
    private final ChangeFollower follower;
    private final ChangeListener changes = new ChangeListener();
    private final CopyFlowControl flowControl;
    private final CopyBackoff backoff;

    private Optional<KeyPump> pump = Optional.empty();
    private long lastProgressNanos = System.nanoTime();

    private Optional<KeyNameStream> names = Optional.empty();
    private final ChangedKeys changed = new ChangedKeys();
    private long keys;
    /** How many of the oldest changed keys predate the end of the listing; -1 until then. */
    private int changedDuringListing = -1;
    /** Whether the target has acknowledged all listed keys and those changed ones. */
    private boolean firstPassDone;
    /** Whether the required number of the target's replicas have acknowledged all listed keys. */
    private boolean replicated;

    private boolean awaitingReplicas;
    private int replicas;
    private long keyBudget;
    private long untilOffset = Long.MAX_VALUE;
    private Optional<Promise<Boolean>> currentRun = Optional.empty();
    private long timer = -1;
    private String failureReason = "";

    /**
     * Creates the copy. It connects only in {@link #begin}.
     *
     * @param node a connection to the source for short commands
     * @param command the first command of this copy
     */
    public SlotCopy(Vertx vertx, AgentOptions options, NodeCommands node, SlotCommand.CopySlots command) {
        this.vertx = vertx;
        this.node = node;
        this.command = command;
        this.flowControl = new CopyFlowControl(
                command.target().host().equals(options.announced().host()),
                Runtime.getRuntime().availableProcessors());
        this.backoff = new CopyBackoff(vertx, flowControl, this::advance);
        this.connections =
                new CopyConnections(vertx, options, node, command, changes::changed, this::advance, this::fail);
        this.follower = new ChangeFollower(
                vertx, node, connections::connectToSource, options.credentials(), changes, this::fail);
    }

    /** Returns why the copy has ended, or an empty string while it is active. */
    public String failureReason() {
        return failureReason;
    }

    /** Returns whether a command refers to this copy, which means the same slots and the same target. */
    public boolean matches(SlotCommand.CopySlots other) {
        return command.slots().equals(other.slots())
                && command.target().id().equals(other.target().id());
    }

    /** Returns the slots whose keys are copied. */
    public SlotSet slots() {
        return command.slots();
    }

    /** Opens all connections. Once the future completes, no later change is missed. */
    public Future<Void> begin() {
        follower.onProgress(this::advance);
        return follower.open()
                .compose(following -> connections.open())
                .onSuccess(this::startStreams)
                .<Void>mapEmpty()
                .recover(e -> {
                    close();
                    return Future.failedFuture(e);
                });
    }

    private void startStreams(CopyConnections.Streams opened) {
        names = Optional.of(new KeyNameStream(opened.lists(), command.slots(), this::advance, this::fail));
        pump = Optional.of(
                new KeyPump(opened.source(), opened.target(), flowControl, this::nextKey, new PumpListener()));
    }

    /**
     * Continues the copy within the limits of the command.
     *
     * @return whether only a few keys are left; fails with the reason if the copy has failed
     */
    public Future<Boolean> run(SlotCommand.CopySlots current) {
        keyBudget = current.limits().maxKeys() == 0
                ? Long.MAX_VALUE
                : current.limits().maxKeys();
        untilOffset = Long.MAX_VALUE;
        flowControl.setTolerance(current.limits().toleratedWaitNanos());
        return runUntilDone(current);
    }

    /**
     * Copies the remaining keys while the source's writes are paused.
     *
     * @param offset the replication offset after the last write
     * @return whether the target received all keys in time
     */
    public Future<Boolean> finish(SlotCommand.CopySlots current, long offset) {
        keyBudget = Long.MAX_VALUE;
        untilOffset = offset;
        flowControl.runAtFullSpeed();
        replicated = false;
        return connections
                .sideEffects()
                // If the copy has already ended, the tracking connection is closed and would never reply.
                .filter(tracker -> failureReason.isEmpty())
                .map(SideEffectTracker::awaitDelivery)
                .orElse(Future.succeededFuture())
                // If the copy ends meanwhile, it closes the tracking connection too. Report the copy's reason in that
                // case.
                .compose(
                        heard -> runUntilDone(current),
                        broken -> failureReason.isEmpty()
                                ? Future.failedFuture(broken)
                                : Future.failedFuture(failureReason));
    }

    private Future<Boolean> runUntilDone(SlotCommand.CopySlots current) {
        replicas = current.replicas();
        if (!failureReason.isEmpty()) {
            return Future.failedFuture(failureReason);
        }
        if (isIdle()) {
            lastProgressNanos = System.nanoTime();
        } else if (System.nanoTime() - lastProgressNanos > NodeWatch.LARGEST_VALUE_MILLIS * 1_000_000) {
            fail("the target has not acknowledged any key for a minute");
            return Future.failedFuture(failureReason);
        }
        connections.keepAlive();
        Promise<Boolean> result = Promise.promise();
        currentRun = Optional.of(result);
        vertx.cancelTimer(timer);
        timer = vertx.setTimer(current.limits().maxMillis(), over -> completeRun(false));
        advance();
        return result.future();
    }

    private void completeRun(boolean complete) {
        vertx.cancelTimer(timer);
        timer = vertx.setTimer(NodeWatch.LARGEST_VALUE_MILLIS, idleTimeout -> close());
        keyBudget = 0;
        Optional<Promise<Boolean>> result = currentRun;
        currentRun = Optional.empty();
        result.ifPresent(promise -> promise.tryComplete(complete));
    }

    /** Returns the progress of the copy, as the stats of a reply. */
    public Map<String, Long> stats(boolean complete) {
        Map<String, Long> stats =
                new HashMap<>(new MoveStats(keys, pump.map(KeyPump::bytes).orElse(0L), complete ? 0 : 1, 0).toMap());
        if (!firstPassDone && !complete) {
            stats.put(SlotCommand.CopySlots.FIRST_PASS, 1L);
        }
        return stats;
    }

    /**
     * Returns the position in the target's replication history after it has received all keys. No key can be copied
     * afterwards.
     *
     * @return empty if a target without {@code maxmemory} does not reply in time; fails if the target may have lost
     *     copied keys
     */
    public Future<Optional<ReplicationPosition>> verifyTarget() {
        return connections
                .keyLossCheck()
                .verify(pump.orElseThrow(), connections.inspector().isTargetLimited())
                .onFailure(e -> fail(e.getMessage()));
    }

    /** Releases all resources. An unfinished copy is abandoned. */
    public void close() {
        vertx.cancelTimer(timer);
        failureReason = failureReason.isEmpty() ? "the copy was abandoned" : failureReason;
        follower.close();
        pump.ifPresent(KeyPump::close);
        connections.close();
        currentRun.ifPresent(promise -> promise.tryFail(failureReason));
        currentRun = Optional.empty();
        changed.clear();
    }

    private void fail(String reason) {
        if (failureReason.isEmpty()) {
            failureReason = reason;
            close();
        }
    }

    private Optional<byte[]> nextKey(boolean idle) {
        return currentRun.isEmpty() ? Optional.empty() : connections.inspector().next(this::chooseKey, idle);
    }

    private Optional<byte[]> chooseKey() {
        KeyNameStream listed = names.orElseThrow();
        boolean many = changed.isAboveHighWater();
        if (many || listed.isExhausted()) {
            flowControl.runAtFullSpeed();
        } else if (backoff.check()) {
            return Optional.empty();
        }
        if (!many && !listed.isEmpty() && keyBudget > 0) {
            keyBudget--;
            keys++;
            return Optional.of(listed.next());
        }
        // Changed keys are copied last, because they may change again. They go first only if their names use too much
        // memory.
        if (changed.isEmpty() || !(many || listed.isExhausted()) || shouldDrain()) {
            return Optional.empty();
        }
        changedDuringListing -= changedDuringListing > 0 ? 1 : 0;
        return Optional.of(changed.removeOldest());
    }

    private boolean isFinishing() {
        return untilOffset != Long.MAX_VALUE;
    }

    /**
     * Returns whether to let the keys in flight arrive. That ends the first pass, and precedes the wait for the target's
     * replicas, which may be far behind and should catch up before writes are paused.
     */
    private boolean shouldDrain() {
        if (!firstPassDone) {
            return changedDuringListing == 0;
        }
        return !replicated && !isFinishing() && changed.fitsInWritePause() && !changed.isAboveHighWater();
    }

    private boolean isIdle() {
        return pump.orElseThrow().isIdle() && connections.inspector().isEmpty();
    }

    private void advance() {
        if (currentRun.isEmpty() || pump.isEmpty()) {
            return;
        }
        KeyNameStream listed = names.orElseThrow();
        listed.refill();
        if (changedDuringListing < 0 && listed.isExhausted()) {
            changedDuringListing = changed.size();
        }
        firstPassDone |= changedDuringListing == 0 && isIdle();
        pump.get().pump();
        boolean few =
                isFinishing() ? changed.isEmpty() && follower.offset() >= untilOffset : changed.fitsInWritePause();
        boolean settled = isIdle() || (replicated && !isFinishing());
        if (firstPassDone && few && settled) {
            if (replicated) {
                completeRun(true);
            } else if (!awaitingReplicas) {
                awaitReplicas();
            }
        } else if (keyBudget == 0 && !listed.isEmpty() && isIdle()) {
            completeRun(false);
        }
    }

    private void awaitReplicas() {
        int wanted = replicas;
        if (wanted == 0) {
            replicated = true;
            advance();
            return;
        }
        awaitingReplicas = true;
        long offsetAtRequest = untilOffset;
        pump.get().waitForReplicas(wanted, REPLICA_WAIT_MILLIS).onComplete(answer -> {
            awaitingReplicas = false;
            if (answer.succeeded()) {
                // A WAIT that was sent before the write pause does not cover the last writes. A later command may
                // also require more replicas.
                replicated = answer.result() >= Math.max(wanted, replicas) && offsetAtRequest == untilOffset;
                advance();
            }
        });
    }

    private final class ChangeListener implements ChangeScanner.Changes {
        private static final long SHUTDOWN_CHECK_DELAY_MILLIS = 50;
        private static final long STALLED_NANOS = 250_000_000;

        private boolean shutdownCheckScheduled;

        @Override
        public void changed(byte[] key) {
            boolean listed =
                    names.filter(list -> list.wasRequested(KeySlot.of(key))).isPresent();
            if (listed && failureReason.isEmpty()) {
                changed.add(key);
            }
            if (changed.isFull()) {
                String reason = "too many keys in slots " + slots() + " have changed since they were copied";
                // Changes also pile up at a low write rate if the leader sends no command or a node hangs. Restarting
                // the copy is enough in that case.
                boolean changesTooFast =
                        currentRun.isPresent() && System.nanoTime() - lastProgressNanos < STALLED_NANOS;
                fail(changesTooFast ? MoveProblem.KEYS_CHANGE_TOO_FAST.message(reason) : reason);
            }
        }

        @Override
        public void allChanged() {
            fail("the source's data set was flushed or swapped");
        }

        @Override
        public void scriptRan() {
            if (names.isPresent() && connections.sideEffects().isEmpty()) {
                fail("the source has started to replicate scripts instead of their writes (lua-replicate-commands)");
            }
        }

        /**
         * Checks whether the node is shutting down. The check is rate-limited, because clients can trigger this request
         * at any rate.
         */
        @Override
        public void ackRequested() {
            if (!shutdownCheckScheduled && failureReason.isEmpty()) {
                shutdownCheckScheduled = true;
                vertx.setTimer(SHUTDOWN_CHECK_DELAY_MILLIS, soon -> {
                    shutdownCheckScheduled = false;
                    ShutdownCheck.requireNotShuttingDown(node).onFailure(ending -> fail(ending.getMessage()));
                });
            }
        }
    }

    private final class PumpListener implements KeyPump.Listener {
        @Override
        public Optional<String> rejectionReason(long length) {
            return connections.inspector().rejectionReason(length);
        }

        @Override
        public void onKeysAcknowledged() {
            lastProgressNanos = System.nanoTime();
            SlotCopy.this.advance();
        }

        @Override
        public void onFailure(String reason) {
            fail(reason);
        }
    }
}

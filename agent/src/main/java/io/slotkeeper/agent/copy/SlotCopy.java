package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.migrate.CopyFlowControl;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
    private static final String SHUTDOWN_FIELD = "shutdown_in_milliseconds:";
    private static final String SOURCE_CONNECTION_NAME = "slotkeeper-source";

    private final Vertx vertx;
    private final NodeCommands node;
    private final SlotCommand.CopySlots command;
    private final MigrationSockets sockets;
    private final RedisAddress target;
    private final ChangeFollower follower;
    private final ChangeListener changes = new ChangeListener();
    private final CopyFlowControl flowControl;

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
    private boolean backingOff;
    private final SideConnection targetQueries;
    private final KeyInspector inspector;
    private Optional<SideEffectTracker> sideEffects = Optional.empty();
    private Optional<TargetKeyLossCheck> keyLossCheck = Optional.empty();
    /** Connections that may stay idle for a long time and need a keepalive. */
    private final List<NetSocket> idleConnections = new ArrayList<>();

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
        this.sockets = new MigrationSockets(vertx, options);
        this.target = RedisAddress.of(command.target());
        this.targetQueries = new SideConnection(vertx, options, target);
        this.inspector = new KeyInspector(node, targetQueries, command.evictions(), this::advance, this::fail);
        this.follower = new ChangeFollower(vertx, node, sockets, changes, this::advance, this::fail);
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
        return follower.open()
                .compose(following -> SideEffectTracker.isNeeded(node))
                .compose(needed -> needed ? trackSideEffects() : Future.succeededFuture())
                .compose(tracking -> TargetKeyLossCheck.watchForFlush(sockets, target, this::fail))
                .onSuccess(idleConnections::add)
                .compose(watching -> inspector.open())
                // The target's agent uses the name to close the connection of an abandoned copy.
                .compose(inspected -> Future.all(
                        sockets.toSource(SOURCE_CONNECTION_NAME),
                        sockets.toSource(SOURCE_CONNECTION_NAME),
                        sockets.toTarget(target, CONNECTION_NAME + slots())))
                .compose(all -> startStreams(all.resultAt(0), all.resultAt(1), all.resultAt(2)))
                .recover(e -> {
                    close();
                    return Future.failedFuture(e);
                });
    }

    private Future<Void> trackSideEffects() {
        return SideEffectTracker.start(sockets, changes::changed, this::fail)
                .onSuccess(tracker -> sideEffects = Optional.of(tracker))
                .mapEmpty();
    }

    private Future<Void> startStreams(Connection lists, Connection reads, Connection writes) {
        boolean cache = command.evictions().equals(Optional.of(SlotCommand.CopySlots.Evictions.SOURCE_AND_TARGET));
        return FunctionLibraries.copyToTarget(node, writes)
                .compose(copied -> TargetKeyLossCheck.start(vertx, writes, cache))
                .map(check -> {
                    keyLossCheck = Optional.of(check);
                    NetSocket listing = lists.takeSocket();
                    idleConnections.add(listing);
                    names = Optional.of(new KeyNameStream(listing, slots(), this::advance, this::fail));
                    pump = Optional.of(
                            new KeyPump(reads.takeSocket(), writes.takeSocket(), flowControl, new PumpListener()));
                    return null;
                });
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
        return sideEffects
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
        // The servers close idle connections after their `timeout` setting.
        idleConnections.forEach(socket -> Pipeline.write(socket, new RespWriter().command("PING")));
        inspector.refresh();
        sideEffects.ifPresent(SideEffectTracker::awaitDelivery);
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
        pump.orElseThrow().stop();
        return keyLossCheck.orElseThrow().verify(inspector.isTargetLimited()).onFailure(e -> fail(e.getMessage()));
    }

    /** Releases all resources. An unfinished copy is abandoned. */
    public void close() {
        vertx.cancelTimer(timer);
        failureReason = failureReason.isEmpty() ? "the copy was abandoned" : failureReason;
        follower.close();
        pump.ifPresent(KeyPump::close);
        sockets.close();
        targetQueries.close();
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

    private Optional<byte[]> chooseKey() {
        KeyNameStream listed = names.orElseThrow();
        boolean many = changed.isAboveHighWater();
        if (many || listed.isExhausted()) {
            flowControl.runAtFullSpeed();
        } else if (isBackingOff()) {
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
        return pump.orElseThrow().isIdle() && inspector.isEmpty();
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
            if (names.isPresent() && sideEffects.isEmpty()) {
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
                    requireNotShuttingDown(node).onFailure(ending -> fail(ending.getMessage()));
                });
            }
        }
    }

    private final class PumpListener implements KeyPump.Listener {
        @Override
        public Optional<byte[]> nextKey(boolean idle) {
            return currentRun.isEmpty() ? Optional.empty() : inspector.next(SlotCopy.this::chooseKey, idle);
        }

        @Override
        public Optional<String> rejectionReason(long length) {
            return inspector.rejectionReason(length);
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

    /**
     * Returns whether the copy is backing off in favour of the nodes' clients. Starts a backoff if one is due; a timer
     * then resumes the copy.
     */
    private boolean isBackingOff() {
        long millis = flowControl.backoffNanos(System.nanoTime()) / 1_000_000;
        if (millis > 0 && !backingOff) {
            backingOff = true;
            vertx.setTimer(millis, over -> {
                backingOff = false;
                advance();
            });
        }
        return backingOff;
    }

    /**
     * Detects that the node is shutting down. Since Redis 7.0, a node that shuts down pauses writes for up to ten seconds,
     * until all replicas have acknowledged the last write. A copy follows the replication stream without acknowledging
     * anything, so it must disconnect.
     *
     * @return a future that fails if the node is shutting down
     */
    public static Future<Void> requireNotShuttingDown(NodeCommands node) {
        return node.run(RedisRequest.INFO_SERVER)
                .compose(info -> info.text().contains(SHUTDOWN_FIELD)
                        ? Future.failedFuture("the node is shutting down")
                        : Future.succeededFuture());
    }

    /**
     * The set of keys that must be copied again, oldest first. It also tracks how much of the agent's small heap the key
     * names use.
     */
    private static final class ChangedKeys {
        /** This many keys can be copied in one or two milliseconds, which is short enough for the write pause. */
        private static final int MAX_KEYS_DURING_PAUSE = 50;

        private static final long HIGH_WATER_BYTES = 2 << 20;
        /** The memory limit for key names: one third of the agent's heap. */
        private static final long MAX_BYTES = 16 << 20;
        /** The heap overhead of each entry, in addition to the name itself. */
        private static final int ENTRY_OVERHEAD_BYTES = 120;

        private final Set<ByteBuffer> names = new LinkedHashSet<>();
        private long bytes;

        void add(byte[] key) {
            if (names.add(ByteBuffer.wrap(key))) {
                bytes += key.length + ENTRY_OVERHEAD_BYTES;
            }
        }

        /** Removes and returns the oldest key. The set must not be empty. */
        byte[] removeOldest() {
            Iterator<ByteBuffer> oldest = names.iterator();
            ByteBuffer key = oldest.next();
            oldest.remove();
            bytes -= key.remaining() + ENTRY_OVERHEAD_BYTES;
            byte[] name = new byte[key.remaining()];
            key.get(name);
            return name;
        }

        void clear() {
            names.clear();
            bytes = 0;
        }

        int size() {
            return names.size();
        }

        boolean isEmpty() {
            return names.isEmpty();
        }

        /** Returns whether the keys are few enough to be copied while writes are paused. */
        boolean fitsInWritePause() {
            return names.size() <= MAX_KEYS_DURING_PAUSE;
        }

        /** Returns whether the names use so much memory that these keys must be copied before all others. */
        boolean isAboveHighWater() {
            return bytes >= HIGH_WATER_BYTES;
        }

        /** Returns whether the memory limit for key names is reached. */
        boolean isFull() {
            return bytes >= MAX_BYTES;
        }
    }
}

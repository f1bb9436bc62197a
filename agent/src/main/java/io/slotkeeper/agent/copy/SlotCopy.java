package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.core.migrate.CopyPace;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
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

    private static final String SOURCE_NAME = "slotkeeper-source";
    private static final long CONFIRM_MILLIS = 500;

    private static final Buffer PING = Dialogue.bufferOf(new RespWriter().command("PING"));

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final SlotOrder.CopySlots order;
    private final NodeSockets sockets;
    private final ChangeFollower follower;
    private final Changes changes = new Changes();
    private final CopyPace pace;
    private boolean resting;
    private Optional<SideChanges> sideChanges = Optional.empty();
    private Optional<TargetMemory> memory = Optional.empty();
    private Optional<TargetReceipt> receipt = Optional.empty();
    /** Connections that may stay idle for a long time and need a keepalive. */
    private final List<NetSocket> quiet = new ArrayList<>();

    private Optional<KeyPump> pump = Optional.empty();
    private long arrivedNanos = System.nanoTime();

    private Optional<KeyList> names = Optional.empty();
    private final ChangedKeys changed = new ChangedKeys();
    private long keys;
    /** Whether the required number of the target's replicas have acknowledged all listed keys. */
    private boolean confirmed;

    private boolean confirming;
    private int replicas;
    private long allowed;
    private long untilOffset = Long.MAX_VALUE;
    private Optional<Promise<Boolean>> turn = Optional.empty();
    private long timer = -1;
    private String problem = "";

    /**
     * Creates the copy. It connects only in {@link #begin}.
     *
     * @param node a connection to the source for short commands
     * @param order the first command of this copy
     */
    public SlotCopy(Vertx vertx, AgentOptions options, NodeCommands node, SlotOrder.CopySlots order) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.order = order;
        this.pace = new CopyPace(
                order.target().host().equals(options.announced().host()),
                Runtime.getRuntime().availableProcessors());
        this.sockets = new NodeSockets(vertx, options.tls());
        this.follower = new ChangeFollower(
                vertx, node, () -> sockets.connect(options.redis()), options.credentials(), changes, this::fail);
    }

    /** Returns why the copy has ended, or an empty string while it is active. */
    public String problem() {
        return problem;
    }

    /** Returns whether a command refers to this copy, which means the same slots and the same target. */
    public boolean isOf(SlotOrder.CopySlots other) {
        return order.slots().equals(other.slots())
                && order.target().id().equals(other.target().id());
    }

    /** Returns the slots whose keys are copied. */
    public SlotSet slots() {
        return order.slots();
    }

    /** Opens all connections. Once the future completes, no later change is missed. */
    public Future<Void> begin() {
        follower.onProgress(this::goOn);
        RedisAddress to = RedisAddress.tcp(order.target().host(), order.target().port());
        return follower.open()
                .compose(following -> SideChanges.arePossible(node))
                .compose(possible -> possible ? hearSideChanges() : Future.succeededFuture())
                .compose(hearing -> sockets.connect(to))
                .compose(watch -> {
                    quiet.add(watch);
                    return FlushWatch.begin(watch, options.credentials(), this::fail);
                })
                .compose(watching -> sockets.connect(to))
                .compose(socket -> TargetMemory.begin(socket, options.credentials(), this::goOn, this::fail))
                .onSuccess(watching -> memory = Optional.of(watching))
                .compose(watching -> Future.all(
                        sockets.connect(options.redis()), sockets.connect(options.redis()), sockets.connect(to)))
                .compose(all -> logIn(all.resultAt(0), all.resultAt(1), all.resultAt(2)))
                .recover(e -> {
                    close();
                    return Future.failedFuture(e);
                });
    }

    private Future<Void> hearSideChanges() {
        return sockets.connect(options.redis())
                .compose(socket -> SideChanges.begin(socket, options.credentials(), changes::changed, this::fail))
                .onSuccess(hearing -> sideChanges = Optional.of(hearing))
                .mapEmpty();
    }

    /**
     * Logs in and names the connections. The target's agent uses the name to close the connection of an abandoned copy.
     */
    private Future<Void> logIn(NetSocket lists, NetSocket source, NetSocket target) {
        return Dialogue.atSource(lists, options.credentials(), "CLIENT", "SETNAME", SOURCE_NAME)
                .compose(in -> Dialogue.atSource(source, options.credentials(), "CLIENT", "SETNAME", SOURCE_NAME))
                .compose(in -> Dialogue.named(target, options.credentials(), CONNECTION_NAME + order.slots()))
                .compose(in -> FunctionLibraries.bring(node, target))
                .compose(in -> TargetReceipt.open(vertx, target))
                .onSuccess(opened -> {
                    receipt = Optional.of(opened);
                    quiet.add(lists);
                    names = Optional.of(new KeyList(lists, order.slots(), this::goOn, this::fail));
                    pump = Optional.of(new KeyPump(source, target, pace, this::next, new Arrivals()));
                })
                .mapEmpty();
    }

    /**
     * Continues the copy within the limits of the command.
     *
     * @return whether only a few keys are left; fails with the reason if the copy has failed
     */
    public Future<Boolean> run(SlotOrder.CopySlots now) {
        allowed = now.limits().maxKeys() == 0 ? Long.MAX_VALUE : now.limits().maxKeys();
        untilOffset = Long.MAX_VALUE;
        pace.tolerate(now.limits().toleratedWaitNanos());
        return work(now);
    }

    /**
     * Copies the remaining keys while the source's writes are paused.
     *
     * @param offset the replication offset after the last write
     * @return whether the target received all keys in time
     */
    public Future<Boolean> finish(SlotOrder.CopySlots now, long offset) {
        allowed = Long.MAX_VALUE;
        untilOffset = offset;
        pace.hurry();
        confirmed = false;
        return sideChanges
                // If the copy has already ended, the tracking connection is closed and would never reply.
                .filter(hearing -> problem.isEmpty())
                .map(SideChanges::settled)
                .orElse(Future.succeededFuture())
                // If the copy ends meanwhile, it closes the tracking connection too. Report the copy's reason in that
                // case.
                .compose(
                        heard -> work(now),
                        broken -> problem.isEmpty() ? Future.failedFuture(broken) : Future.failedFuture(problem));
    }

    private Future<Boolean> work(SlotOrder.CopySlots now) {
        replicas = now.replicas();
        if (!problem.isEmpty()) {
            return Future.failedFuture(problem);
        }
        if (pump.filter(KeyPump::isIdle).isPresent()) {
            arrivedNanos = System.nanoTime();
        } else if (System.nanoTime() - arrivedNanos > NodeWatch.LONGEST_VALUE_MILLIS * 1_000_000) {
            fail("the target has not acknowledged any key for a minute");
            return Future.failedFuture(problem);
        }
        // The servers close idle connections after their `timeout` setting.
        quiet.forEach(socket -> socket.write(PING));
        memory.ifPresent(TargetMemory::look);
        sideChanges.ifPresent(SideChanges::settled);
        Promise<Boolean> mine = Promise.promise();
        turn = Optional.of(mine);
        vertx.cancelTimer(timer);
        timer = vertx.setTimer(now.limits().maxMillis(), over -> end(false));
        goOn();
        return mine.future();
    }

    private void end(boolean complete) {
        vertx.cancelTimer(timer);
        timer = vertx.setTimer(NodeWatch.LONGEST_VALUE_MILLIS, nobodyAsks -> close());
        allowed = 0;
        Optional<Promise<Boolean>> mine = turn;
        turn = Optional.empty();
        mine.ifPresent(promise -> promise.tryComplete(complete));
    }

    /** Returns the progress of the copy. */
    public MoveFigures figures(boolean complete) {
        return new MoveFigures(keys, pump.map(KeyPump::bytes).orElse(0L), complete ? 0 : 1, 0);
    }

    /**
     * Returns the position in the target's replication history after it has received all keys. No key can be copied
     * afterwards.
     *
     * @return empty if a target without {@code maxmemory} does not reply in time; fails if the target may have lost
     *     copied keys
     */
    public Future<Optional<HistoryPoint>> reached() {
        return receipt.orElseThrow()
                .collect(pump.orElseThrow(), memory.orElseThrow().isLimited())
                .onFailure(e -> fail(e.getMessage()));
    }

    /** Releases all resources. An unfinished copy is abandoned. */
    public void close() {
        vertx.cancelTimer(timer);
        problem = problem.isEmpty() ? "the copy was abandoned" : problem;
        follower.close();
        pump.ifPresent(KeyPump::close);
        sockets.close();
        turn.ifPresent(promise -> promise.tryFail(problem));
        turn = Optional.empty();
        changed.clear();
    }

    private void fail(String why) {
        if (problem.isEmpty()) {
            problem = why;
            close();
        }
    }

    private Optional<byte[]> next() {
        KeyList listed = names.orElseThrow();
        if (turn.isEmpty() || !memory.orElseThrow().mayTake(pump.orElseThrow().bytes())) {
            return Optional.empty();
        }
        boolean many = changed.areMany();
        if (many || listed.isOver()) {
            pace.hurry();
        } else if (givesWay()) {
            return Optional.empty();
        }
        if (!many && !listed.isEmpty() && allowed > 0) {
            allowed--;
            keys++;
            return Optional.of(listed.next());
        }
        // Changed keys are copied last, because they may change again. They go first only if their names use too much
        // memory.
        if (changed.isEmpty() || !(many || listed.isOver()) || isDueToConfirm()) {
            return Optional.empty();
        }
        return Optional.of(changed.removeOldest());
    }

    /**
     * Returns whether the copy is backing off in favour of the nodes' clients. Starts a backoff if one is due; a timer
     * then resumes the copy.
     */
    private boolean givesWay() {
        long millis = pace.restNanos(System.nanoTime()) / 1_000_000;
        if (millis > 0 && !resting) {
            resting = true;
            vertx.setTimer(millis, over -> {
                resting = false;
                goOn();
            });
        }
        return resting;
    }

    private boolean isFinishing() {
        return untilOffset != Long.MAX_VALUE;
    }

    /**
     * Returns whether to wait for the target's replicas now. They may be far behind, and should catch up before writes
     * are paused.
     */
    private boolean isDueToConfirm() {
        return !confirmed && !isFinishing() && changed.areFew() && !changed.areMany();
    }

    private void goOn() {
        if (turn.isEmpty() || pump.isEmpty()) {
            return;
        }
        KeyList listed = names.orElseThrow();
        listed.goOn();
        pump.get().goOn();
        boolean few = isFinishing() ? changed.isEmpty() && follower.offset() >= untilOffset : changed.areFew();
        boolean settled = pump.get().isIdle() || (confirmed && !isFinishing());
        if (listed.isOver() && few && settled) {
            if (confirmed) {
                end(true);
            } else if (!confirming) {
                confirm();
            }
        } else if (allowed == 0 && !listed.isEmpty() && pump.get().isIdle()) {
            end(false);
        }
    }

    private void confirm() {
        int wanted = replicas;
        if (wanted == 0) {
            confirmed = true;
            goOn();
            return;
        }
        confirming = true;
        long asked = untilOffset;
        pump.get().confirmed(wanted, CONFIRM_MILLIS).onComplete(answer -> {
            confirming = false;
            if (answer.succeeded()) {
                // A WAIT that was sent before the write pause does not cover the last writes.
                confirmed = answer.result() >= wanted && asked == untilOffset;
                goOn();
            }
        });
    }

    private final class Changes implements ChangeScanner.Changes {
        private static final long LOOK_MILLIS = 50;
        private static final long STALLED_NANOS = 250_000_000;

        private boolean looking;

        @Override
        public void changed(byte[] key) {
            boolean listed =
                    names.filter(list -> list.wasAsked(KeySlot.of(key))).isPresent();
            if (listed && problem.isEmpty()) {
                changed.add(key);
            }
            if (changed.areTooMany()) {
                String why = "too many keys in slots " + slots() + " have changed since they were copied";
                // Changes also pile up at a low write rate if the leader sends no command or a node hangs. Restarting
                // the copy is enough in that case.
                boolean outrun = turn.isPresent() && System.nanoTime() - arrivedNanos < STALLED_NANOS;
                fail(outrun ? MoveProblem.KEYS_CHANGE_TOO_FAST.say(why) : why);
            }
        }

        @Override
        public void allChanged() {
            fail("the source's data set was flushed or swapped");
        }

        @Override
        public void scriptRan() {
            if (names.isPresent() && sideChanges.isEmpty()) {
                fail("the source has started to replicate scripts instead of their writes (lua-replicate-commands)");
            }
        }

        /**
         * Checks whether the node is shutting down. The check is rate-limited, because clients can trigger this request
         * at any rate.
         */
        @Override
        public void confirmationWanted() {
            if (!looking && problem.isEmpty()) {
                looking = true;
                vertx.setTimer(LOOK_MILLIS, soon -> {
                    looking = false;
                    Shutdown.refuse(node).onFailure(ending -> fail(ending.getMessage()));
                });
            }
        }
    }

    private final class Arrivals implements KeyPump.Listener {
        @Override
        public Optional<String> objection(long length) {
            return memory.orElseThrow().objection(pump.orElseThrow().bytes(), length);
        }

        @Override
        public void arrived() {
            arrivedNanos = System.nanoTime();
            SlotCopy.this.goOn();
        }

        @Override
        public void failed(String why) {
            fail(why);
        }
    }
}

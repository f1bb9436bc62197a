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
 * One copy of the keys of some slots, from its beginning until the target may take the slots over.
 *
 * <pre>
 * listing     all keys of the slots are listed, some slots at a time, and copied
 * following   what has changed since its slot was listed is copied again, until few keys are left
 * finishing   writes wait: the stream is read up to the last of them, and what it names is copied
 * </pre>
 *
 * <p>It works only while an order asks for it, and gives itself up when none comes any more; none comes while a big key keeps the
 * node busy. All on the agent's event loop.
 */
public final class SlotCopy {
    /** Begins the name of the connection to the target; the slots follow. */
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
    /** Connections on which nothing may be said for long. */
    private final List<NetSocket> quiet = new ArrayList<>();

    private Optional<KeyPump> pump = Optional.empty();
    private long arrivedNanos = System.nanoTime();

    private Optional<KeyList> names = Optional.empty();
    private final ChangedKeys changed = new ChangedKeys();
    private long keys;
    /** All keys that were listed have reached as many replicas of the target as are wanted. */
    private boolean confirmed;

    private boolean confirming;
    private int replicas;
    private long allowed;
    private long untilOffset = Long.MAX_VALUE;
    private Optional<Promise<Boolean>> turn = Optional.empty();
    private long timer = -1;
    private String problem = "";

    /**
     * Does nothing before {@link #begin}.
     *
     * @param node a connection to the node for questions
     * @param order the first order of this copy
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

    /** What has ended the copy; empty while nothing has. */
    public String problem() {
        return problem;
    }

    /** Whether an order is about this copy. */
    public boolean isOf(SlotOrder.CopySlots other) {
        return order.slots().equals(other.slots())
                && order.target().id().equals(other.target().id());
    }

    /** The slots whose keys are copied. */
    public SlotSet slots() {
        return order.slots();
    }

    /** Connects. Done when no change will be missed. */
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

    /** The names let the target's agent end the connection of a copy that was given up. */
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
     * Goes on for a while.
     *
     * @return whether few keys are left. Fails with what went wrong
     */
    public Future<Boolean> run(SlotOrder.CopySlots now) {
        allowed = now.limits().maxKeys() == 0 ? Long.MAX_VALUE : now.limits().maxKeys();
        untilOffset = Long.MAX_VALUE;
        pace.tolerate(now.limits().toleratedWaitNanos());
        return work(now);
    }

    /**
     * Copies the rest; nothing is written to the node any more.
     *
     * @param offset replication offset after the last write
     * @return whether all keys have arrived in time
     */
    public Future<Boolean> finish(SlotOrder.CopySlots now, long offset) {
        allowed = Long.MAX_VALUE;
        untilOffset = offset;
        pace.hurry();
        confirmed = false;
        return sideChanges
                // The connection of a copy that has ended answers nothing.
                .filter(hearing -> problem.isEmpty())
                .map(SideChanges::settled)
                .orElse(Future.succeededFuture())
                // A copy that ends meanwhile closes that connection too: its reason counts.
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
            fail("no key has arrived at the target for a minute");
            return Future.failedFuture(problem);
        }
        // The servers close connections that say nothing, after their `timeout`.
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

    /** How far it is. */
    public MoveFigures figures(boolean complete) {
        return new MoveFigures(keys, pump.map(KeyPump::bytes).orElse(0L), complete ? 0 : 1, 0);
    }

    /**
     * Where the target's history is when all keys have arrived; nothing can be copied afterwards.
     *
     * @return empty when a target that cannot evict keys does not say so in time. Fails when some of them may be gone again
     */
    public Future<Optional<HistoryPoint>> reached() {
        return receipt.orElseThrow()
                .collect(pump.orElseThrow(), memory.orElseThrow().isLimited())
                .onFailure(e -> fail(e.getMessage()));
    }

    /** Gives the copy up, or ends it when it is finished. */
    public void close() {
        vertx.cancelTimer(timer);
        problem = problem.isEmpty() ? "the copy was given up" : problem;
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
        // What has changed is copied again when the rest is there, since it may change once more; or when there is much
        // to remember.
        if (changed.isEmpty() || !(many || listed.isOver()) || isDueToConfirm()) {
            return Optional.empty();
        }
        return Optional.of(changed.removeOldest());
    }

    /** Whether the nodes' clients go first for a moment; the copy goes on by itself then. */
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

    /** The target's replicas have much to catch up with: better now than while writes wait. */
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
                // An answer from before writes were paused says nothing about the last of them.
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
                String why = "too many keys have changed in slots " + slots() + " since they were copied";
                // While no leader asks, or a node hangs, they pile up at any speed: then a new beginning is enough.
                boolean outrun = turn.isPresent() && System.nanoTime() - arrivedNanos < STALLED_NANOS;
                fail(outrun ? MoveProblem.KEYS_CHANGE_TOO_FAST.say(why) : why);
            }
        }

        @Override
        public void allChanged() {
            fail("the node's data set was deleted or exchanged");
        }

        @Override
        public void scriptRan() {
            if (names.isPresent() && sideChanges.isEmpty()) {
                fail("the node has begun to replicate scripts in place of their writes (lua-replicate-commands)");
            }
        }

        /** Clients ask for that too, as often as they like. */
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

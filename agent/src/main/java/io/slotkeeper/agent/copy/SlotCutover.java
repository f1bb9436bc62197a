package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Performs the cutover: transfers the ownership of copied slots from the local node (the source) to the target. Both
 * connections are opened in advance, to keep the interval between the two nodes' changes short. Runs on the agent's
 * event loop.
 *
 * <pre>
 * node     commands                                              result
 * target   CLUSTER BUMPEPOCH                                     its config epoch is above the source's
 * target   MULTI, DELSLOTS, ADDSLOTS, CLIENT PAUSE WRITE, EXEC   both nodes serve the same reads and no writes
 * source   MULTI, DELSLOTS, SETSLOT NODE target, EXEC            clients are redirected to the target
 * target   CLIENT UNPAUSE, CLUSTER MEET                          writes resume, and all nodes learn the new owner
 * </pre>
 *
 * <p>Both transactions are queued first, and the source's {@code EXEC} is sent right after the target's. The source's
 * {@code EXEC} thus arrives before the target's gossip, which would crash Redis 8 while its writes are paused. The
 * target's {@code EXEC} arrives before any redirected client.
 *
 * <p>Valkey treats {@code SETSLOT} as a write, so the command blocks while writes are paused. Valkey 9 also crashes
 * with a failed assertion if a primary with replicas runs {@code SETSLOT} in a transaction. A Valkey source therefore
 * learns of the new owner by gossip, and deletes its copies itself.
 *
 * <p>The target takes the slots without the IMPORTING state, so that it does not announce each slot immediately. A
 * source that learns of the new owner by gossip deletes all keys of these slots at once, which blocks its clients. The
 * source runs {@code DELSLOTS} first because {@code SETSLOT} refuses to give away a slot that has keys, while an
 * unassigned slot may have keys.
 */
public final class SlotCutover {
    /**
     * The target's write pause expires by itself if this agent dies during the cutover. The other nodes then learn the
     * new owner by gossip.
     */
    private static final String PAUSE_MILLIS = "300";

    private static final String CONNECTION_NAME = "slotkeeper-switch";
    /** The timeout of each exchange, because a hung node never replies. */
    private static final int REPLY_TIMEOUT_MILLIS = 1500;

    private final Vertx vertx;
    private final NodeSockets sockets;
    private final AgentOptions options;
    private final SlotSet slots;
    private final Endpoint owner;
    private final RespWriter targetTransaction;
    private NetSocket source;
    private NetSocket target;
    private boolean learnsByGossip;
    /** The number of commands in the source's transaction, including {@code MULTI}. */
    private int queuedAtSource;

    /**
     * @param owner the target, which becomes the new owner
     */
    public SlotCutover(Vertx vertx, AgentOptions options, SlotSet slots, Endpoint owner) {
        this.vertx = vertx;
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
        this.slots = slots;
        this.owner = owner;
        this.targetTransaction = new RespWriter()
                .command("MULTI")
                .command(withSlots("CLUSTER", "DELSLOTS"))
                .command(withSlots("CLUSTER", "ADDSLOTS"))
                .command("CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE");
    }

    public boolean matches(SlotSet moved, Endpoint to) {
        return slots.equals(moved) && owner.equals(to);
    }

    /**
     * Opens both connections without changing any slot. Fails if a different node is listening at the target's address.
     */
    public Future<SlotCutover> open() {
        Future<Void> reached = connect(RedisAddress.tcp(owner.host(), owner.port()))
                .compose(socket -> {
                    target = socket;
                    return identifyTarget();
                });
        return closeOnFailure(Future.all(openSourceOnly(), reached));
    }

    /** Opens only the connection to the source, which is enough for {@link #reassignOnSource} and {@link #unassignOnSource}. */
    public Future<SlotCutover> openSourceOnly() {
        return closeOnFailure(connect(options.redis())
                .compose(socket -> {
                    source = socket;
                    return TimeLimit.within(
                            vertx,
                            REPLY_TIMEOUT_MILLIS,
                            RawCommands.sendAndReadAll(source, new RespWriter().command("INFO", "server")));
                })
                .compose(info -> {
                    InfoReply server = InfoReply.parse(info);
                    if (!server.has("run_id")) {
                        return Future.failedFuture("the source's reply to INFO server has no run_id: " + info.strip());
                    }
                    learnsByGossip = server.supports(Capability.VALKEY_CLUSTER);
                    return learnsByGossip ? Future.succeededFuture() : prepareSource();
                }));
    }

    /** Fails unless both connections are still open. */
    public Future<SlotCutover> checkConnections() {
        return closeOnFailure(Future.all(queueAtSource(new RespWriter().command("PING"), 1), identifyTarget()));
    }

    /**
     * Returns whether the source must learn the new owner by gossip, because it cannot give slots away in a transaction
     * (Valkey).
     */
    public boolean sourceLearnsByGossip() {
        return learnsByGossip;
    }

    private Future<SlotCutover> closeOnFailure(Future<?> step) {
        return step.onFailure(failure -> close()).map(this);
    }

    private Future<Void> identifyTarget() {
        return send(target, new RespWriter().command("CLUSTER", "MYID"), 2)
                .compose(id -> id.contains(owner.id().hex())
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                "a node other than the target is listening at " + owner.host() + ":" + owner.port()));
    }

    private Future<NetSocket> connect(RedisAddress address) {
        return sockets.connect(address)
                .compose(socket -> RawCommands.logInToTarget(socket, options.credentials(), CONNECTION_NAME)
                        .map(socket));
    }

    /** Raises the target's config epoch above all epochs that it knows, and returns the resulting epoch. */
    public Future<Long> raiseEpoch() {
        return send(target, new RespWriter().command("CLUSTER", "BUMPEPOCH"), 1)
                .map(String::strip)
                .compose(line -> {
                    OptionalLong epoch = SlotRequests.epochIn(line.substring(1));
                    return epoch.isPresent()
                            ? Future.succeededFuture(epoch.getAsLong())
                            : Future.failedFuture("the target refused CLUSTER BUMPEPOCH: " + line);
                });
    }

    /**
     * Queues the target's transaction, which {@link #assignOnTarget} executes. The target's config epoch must be above the
     * source's (see {@link #raiseEpoch}).
     */
    public Future<Void> prepareTarget() {
        return requireNoError("the target", send(target, targetTransaction, 4));
    }

    /** Makes the target the owner of the slots. Its writes stay paused until {@link #unpauseTarget}. */
    public Future<Void> assignOnTarget() {
        return execute("the target", target, 3);
    }

    /** Queues the source's transaction, which {@link #reassignOnSource} executes. */
    private Future<Void> prepareSource() {
        RespWriter out = new RespWriter();
        out.command("MULTI");
        out.command(withSlots("CLUSTER", "DELSLOTS"));
        forEachSlot(slot ->
                out.command("CLUSTER", "SETSLOT", slot, "NODE", owner.id().hex()));
        return queueAtSource(out, slots.size() + 2);
    }

    private Future<Void> queueAtSource(RespWriter commands, int count) {
        queuedAtSource += count;
        return requireNoError("the source", send(source, commands, count));
    }

    /** Executes the source's queued transaction, so that the source redirects clients to the target. */
    public Future<Void> reassignOnSource() {
        return execute("the source", source, queuedAtSource - 1);
    }

    private Future<Void> execute(String nodeLabel, NetSocket socket, int queued) {
        return requireNoError(nodeLabel, send(socket, new RespWriter().command("EXEC"), queued + 1));
    }

    /**
     * Unassigns the slots on the source, so that it rejects commands for them. The source learns the new owner from the
     * target's gossip.
     */
    public Future<Void> unassignOnSource() {
        // DELSLOTS fails for slots that are already unassigned, which is the desired state.
        return requireNoError(
                "the source",
                send(source, new RespWriter().command(withSlots("CLUSTER", "DELSLOTS")), 1)
                        .map(reply -> reply.contains("already unassigned") ? "" : reply));
    }

    /** Ends the target's write pause. */
    public Future<Void> unpauseTarget() {
        RespWriter out = new RespWriter();
        out.command("CLIENT", "UNPAUSE");
        return send(target, out, 1).mapEmpty();
    }

    /**
     * Makes the target announce its slots to these nodes. {@code CLUSTER MEET} does that, because a handshake carries
     * the sender's slots.
     */
    public Future<Void> announce(List<ClusterNodeLine> others) {
        if (others.isEmpty()) {
            return Future.succeededFuture();
        }
        RespWriter out = new RespWriter();
        others.forEach(other -> out.command(
                "CLUSTER", "MEET", other.host(), Integer.toString(other.port()), Integer.toString(other.busPort())));
        return send(target, out, others.size()).mapEmpty();
    }

    private Future<String> send(NetSocket socket, RespWriter commands, int lines) {
        return TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, RawCommands.sendAndReadLines(socket, commands, lines));
    }

    /** Closes both connections. */
    public Future<Void> close() {
        return sockets.close();
    }

    private String[] withSlots(String... command) {
        return Stream.concat(Stream.of(command), slots.stream().mapToObj(Integer::toString))
                .toArray(String[]::new);
    }

    private void forEachSlot(Consumer<String> action) {
        slots.stream().mapToObj(Integer::toString).forEach(action);
    }

    private static Future<Void> requireNoError(String nodeLabel, Future<String> replies) {
        return replies.compose(text -> RawCommands.firstError(text)
                .<Future<Void>>map(error -> Future.failedFuture(nodeLabel + " refused the cutover: " + error))
                .orElse(Future.succeededFuture()));
    }
}

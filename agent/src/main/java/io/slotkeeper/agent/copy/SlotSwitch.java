package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.EpochReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.bus.line.TimeLimit;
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
public final class SlotSwitch {
    /**
     * The target's write pause expires by itself if this agent dies during the cutover. The other nodes then learn the
     * new owner by gossip.
     */
    private static final String PAUSE_MILLIS = "300";

    private static final String NAME = "slotkeeper-switch";
    /** The timeout of each exchange, because a hung node never replies. */
    private static final int ANSWER_MILLIS = 1500;

    private final Vertx vertx;
    private final NodeSockets sockets;
    private final AgentOptions options;
    private final SlotSet slots;
    private final Endpoint owner;
    private final RespWriter taking;
    private NetSocket node;
    private NetSocket target;
    private boolean byHearsay;
    /** The number of commands in the source's transaction, including {@code MULTI}. */
    private int queuedAtNode;

    /**
     * @param owner the target, which becomes the new owner
     */
    SlotSwitch(Vertx vertx, AgentOptions options, SlotSet slots, Endpoint owner) {
        this.vertx = vertx;
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
        this.slots = slots;
        this.owner = owner;
        this.taking = new RespWriter()
                .command("MULTI")
                .command(withSlots("CLUSTER", "DELSLOTS"))
                .command(withSlots("CLUSTER", "ADDSLOTS"))
                .command("CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE");
    }

    boolean isOf(SlotSet moved, Endpoint to) {
        return slots.equals(moved) && owner.equals(to);
    }

    /**
     * Opens both connections without changing any slot. Fails if a different node is listening at the target's address.
     */
    Future<SlotSwitch> open() {
        Future<Void> reached = connect(RedisAddress.tcp(owner.host(), owner.port()))
                .compose(socket -> {
                    target = socket;
                    return identifyTarget();
                });
        return closedOnFailure(Future.all(openAlone(), reached));
    }

    /** Opens only the connection to the source, which is enough for {@link #give} and {@link #drop}. */
    Future<SlotSwitch> openAlone() {
        return closedOnFailure(connect(options.redis())
                .compose(socket -> {
                    node = socket;
                    return TimeLimit.within(
                            vertx, ANSWER_MILLIS, Dialogue.read(node, new RespWriter().command("INFO", "server")));
                })
                .compose(info -> {
                    InfoReply server = InfoReply.parse(info);
                    if (!server.has("run_id")) {
                        return Future.failedFuture("the source's reply to INFO server has no run_id: " + info.strip());
                    }
                    byHearsay = server.offers(Capability.VALKEY_CLUSTER);
                    return byHearsay ? Future.succeededFuture() : prepareToGive();
                }));
    }

    /** Fails unless both connections are still open. */
    Future<SlotSwitch> confirm() {
        return closedOnFailure(Future.all(queueAtNode(new RespWriter().command("PING"), 1), identifyTarget()));
    }

    /**
     * Returns whether the source must learn the new owner by gossip, because it cannot give slots away in a transaction
     * (Valkey).
     */
    public boolean isByHearsay() {
        return byHearsay;
    }

    private Future<SlotSwitch> closedOnFailure(Future<?> step) {
        return step.onFailure(failure -> close()).map(this);
    }

    private Future<Void> identifyTarget() {
        return ask(target, new RespWriter().command("CLUSTER", "MYID"), 2)
                .compose(id -> id.contains(owner.id().hex())
                        ? Future.succeededFuture()
                        : Future.failedFuture("a node other than the target is listening at " + owner.host() + ":" + owner.port()));
    }

    private Future<NetSocket> connect(RedisAddress address) {
        return sockets.connect(address).compose(socket -> Dialogue.named(socket, options.credentials(), NAME)
                .map(socket));
    }

    /** Raises the target's config epoch above all epochs that it knows, and returns the resulting epoch. */
    public Future<Long> raiseEpoch() {
        return ask(target, new RespWriter().command("CLUSTER", "BUMPEPOCH"), 1)
                .map(String::strip)
                .compose(line -> {
                    OptionalLong epoch = EpochReply.parse(line.substring(1));
                    return epoch.isPresent()
                            ? Future.succeededFuture(epoch.getAsLong())
                            : Future.failedFuture("the target refused CLUSTER BUMPEPOCH: " + line);
                });
    }

    /**
     * Queues the target's transaction, which {@link #take} executes. The target's config epoch must be above the
     * source's (see {@link #raiseEpoch}).
     */
    public Future<Void> prepareToTake() {
        return accepted("the target", ask(target, taking, 4));
    }

    /** Makes the target the owner of the slots. Its writes stay paused until {@link #resume}. */
    public Future<Void> take() {
        return execute("the target", target, 3);
    }

    /** Queues the source's transaction, which {@link #give} executes. */
    private Future<Void> prepareToGive() {
        RespWriter out = new RespWriter();
        out.command("MULTI");
        out.command(withSlots("CLUSTER", "DELSLOTS"));
        each(slot -> out.command("CLUSTER", "SETSLOT", slot, "NODE", owner.id().hex()));
        return queueAtNode(out, slots.size() + 2);
    }

    private Future<Void> queueAtNode(RespWriter commands, int count) {
        queuedAtNode += count;
        return accepted("the source", ask(node, commands, count));
    }

    /** Executes the source's queued transaction, so that the source redirects clients to the target. */
    public Future<Void> give() {
        return execute("the source", node, queuedAtNode - 1);
    }

    private Future<Void> execute(String who, NetSocket socket, int queued) {
        return accepted(who, ask(socket, new RespWriter().command("EXEC"), queued + 1));
    }

    /**
     * Unassigns the slots on the source, so that it rejects commands for them. The source learns the new owner from the
     * target's gossip.
     */
    public Future<Void> drop() {
        // DELSLOTS fails for slots that are already unassigned, which is the desired state.
        return accepted(
                "the source",
                ask(node, new RespWriter().command(withSlots("CLUSTER", "DELSLOTS")), 1)
                        .map(answer -> answer.contains("already unassigned") ? "" : answer));
    }

    /** Ends the target's write pause. */
    public Future<Void> resume() {
        RespWriter out = new RespWriter();
        out.command("CLIENT", "UNPAUSE");
        return ask(target, out, 1).mapEmpty();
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
        return ask(target, out, others.size()).mapEmpty();
    }

    private Future<String> ask(NetSocket socket, RespWriter commands, int lines) {
        return TimeLimit.within(vertx, ANSWER_MILLIS, Dialogue.ask(socket, commands, lines));
    }

    /** Closes both connections. */
    public Future<Void> close() {
        return sockets.close();
    }

    private String[] withSlots(String... command) {
        return Stream.concat(Stream.of(command), slots.stream().mapToObj(Integer::toString))
                .toArray(String[]::new);
    }

    private void each(Consumer<String> action) {
        slots.stream().mapToObj(Integer::toString).forEach(action);
    }

    private static Future<Void> accepted(String who, Future<String> answers) {
        return answers.compose(text -> Dialogue.refusal(text)
                .<Future<Void>>map(why -> Future.failedFuture(who + " refused the cutover: " + why))
                .orElse(Future.succeededFuture()));
    }
}

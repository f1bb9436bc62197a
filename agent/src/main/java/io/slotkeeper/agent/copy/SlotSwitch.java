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
 * Two connections by which slots with copied keys change their owner: both are open before anything happens, so that little time
 * lies between the two nodes. All on the agent's event loop.
 *
 * <pre>
 * target   a config epoch above the node's
 * target   MULTI, the slots are its own, writes paused, EXEC       both serve the same reads now, and no write
 * node     MULTI, the slots are nobody's, then the target's, EXEC  clients are redirected
 * target   writes go on; all nodes are told
 * </pre>
 *
 * <p>Both transactions are queued first, and the node's {@code EXEC} is sent right behind the target's. So it is at the node before the target's
 * gossip, by which Redis 8 would end while its writes are paused; and the target has its own before a redirected client gets there.
 *
 * <p>Valkey takes {@code SETSLOT} for a write, so it waits while writes are paused, and version 9 ends by a failed assertion when a
 * primary with replicas meets one in a transaction. There the node hears from the target that the slots are gone, and deletes its
 * copies itself.
 *
 * <p>The target takes slots that it does not import: so it does not announce each of them at once. A node that hears of it deletes
 * its keys of these slots in one go, and its clients wait. {@code SETSLOT} gives no slot away that has keys; a slot that is
 * nobody's may have some.
 */
public final class SlotSwitch {
    /** Ends by itself should this agent die in between: then others are told by gossip. */
    private static final String PAUSE_MILLIS = "300";

    private static final String NAME = "slotkeeper-switch";
    /** For each conversation; a node that hangs answers none. */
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
    /** Commands of the node's transaction, with its {@code MULTI}. */
    private int queuedAtNode;

    /** @param owner the target */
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

    /** Opens both connections, and changes nothing. Fails when another node answers at the target's address. */
    Future<SlotSwitch> open() {
        Future<Void> reached = connect(RedisAddress.tcp(owner.host(), owner.port()))
                .compose(socket -> {
                    target = socket;
                    return identifyTarget();
                });
        return closedOnFailure(Future.all(openAlone(), reached));
    }

    /** Opens the connection to the node only: enough to {@link #give} or {@link #drop}. */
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
                        return Future.failedFuture("the node does not say what it is: " + info.strip());
                    }
                    byHearsay = server.offers(Capability.VALKEY_CLUSTER);
                    return byHearsay ? Future.succeededFuture() : prepareToGive();
                }));
    }

    /** Fails unless both connections are still open. */
    Future<SlotSwitch> confirm() {
        return closedOnFailure(Future.all(queueAtNode(new RespWriter().command("PING"), 1), identifyTarget()));
    }

    /** Whether the node gives no slots away by a transaction, and has to hear of their new owner. */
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
                        : Future.failedFuture("another node answers at " + owner.host() + ":" + owner.port()));
    }

    private Future<NetSocket> connect(RedisAddress address) {
        return sockets.connect(address).compose(socket -> Dialogue.named(socket, options.credentials(), NAME)
                .map(socket));
    }

    /** Gives the target a config epoch above all that it has heard of, and tells which one it has. */
    public Future<Long> raiseEpoch() {
        return ask(target, new RespWriter().command("CLUSTER", "BUMPEPOCH"), 1)
                .map(String::strip)
                .compose(line -> {
                    OptionalLong epoch = EpochReply.parse(line.substring(1));
                    return epoch.isPresent()
                            ? Future.succeededFuture(epoch.getAsLong())
                            : Future.failedFuture("the target refused a config epoch: " + line);
                });
    }

    /** Has the target queue what {@link #take} carries out. Its config epoch has to be above the node's ({@link #raiseEpoch}). */
    public Future<Void> prepareToTake() {
        return accepted("the target", ask(target, taking, 4));
    }

    /** Makes the target their owner; its clients' writes wait for {@link #resume}. */
    public Future<Void> take() {
        return execute("the target", target, 3);
    }

    /** Has the node queue what {@link #give} carries out. */
    private Future<Void> prepareToGive() {
        RespWriter out = new RespWriter();
        out.command("MULTI");
        out.command(withSlots("CLUSTER", "DELSLOTS"));
        each(slot -> out.command("CLUSTER", "SETSLOT", slot, "NODE", owner.id().hex()));
        return queueAtNode(out, slots.size() + 2);
    }

    private Future<Void> queueAtNode(RespWriter commands, int count) {
        queuedAtNode += count;
        return accepted("the node", ask(node, commands, count));
    }

    /** Has the node send clients to the target, as it was prepared to. */
    public Future<Void> give() {
        return execute("the node", node, queuedAtNode - 1);
    }

    private Future<Void> execute(String who, NetSocket socket, int queued) {
        return accepted(who, ask(socket, new RespWriter().command("EXEC"), queued + 1));
    }

    /** Has the node refuse the slots' clients; which node is theirs it hears from that one. */
    public Future<Void> drop() {
        // It refuses this for slots that are nobody's already.
        return accepted(
                "the node",
                ask(node, new RespWriter().command(withSlots("CLUSTER", "DELSLOTS")), 1)
                        .map(answer -> answer.contains("already unassigned") ? "" : answer));
    }

    /** Lets the target's clients write. */
    public Future<Void> resume() {
        RespWriter out = new RespWriter();
        out.command("CLIENT", "UNPAUSE");
        return ask(target, out, 1).mapEmpty();
    }

    /** Has the target tell all others: a handshake carries the slots of who begins it. */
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
                .<Future<Void>>map(why -> Future.failedFuture(who + " refused: " + why))
                .orElse(Future.succeededFuture()));
    }
}

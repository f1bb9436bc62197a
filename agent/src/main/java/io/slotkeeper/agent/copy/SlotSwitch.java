package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.EpochReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.resp.RespWriter;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Optional;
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
    private NetSocket node;
    private NetSocket target;

    /** @param owner the target */
    public SlotSwitch(Vertx vertx, AgentOptions options, SlotSet slots, Endpoint owner) {
        this.vertx = vertx;
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
        this.slots = slots;
        this.owner = owner;
    }

    /** Opens both connections. Fails when another node answers at the target's address. */
    public Future<Void> open() {
        return Future.all(connect(options.redis()), connect(RedisAddress.tcp(owner.host(), owner.port())))
                .compose(both -> {
                    node = both.resultAt(0);
                    target = both.resultAt(1);
                    return ask(target, new RespWriter().command("CLUSTER", "MYID"), 2);
                })
                .compose(id -> id.contains(owner.id().hex())
                        ? Future.succeededFuture()
                        : Future.failedFuture("another node answers at " + owner.host() + ":" + owner.port()));
    }

    /** Opens the connection to the node only: enough to {@link #give}. */
    public Future<Void> openAlone() {
        return connect(options.redis()).onSuccess(socket -> node = socket).mapEmpty();
    }

    private Future<NetSocket> connect(RedisAddress address) {
        return sockets.connect(address).compose(socket -> Dialogue.named(socket, options.credentials(), NAME)
                .map(socket));
    }

    /** Gives the target a config epoch above all that it has heard of, and tells which one it has. */
    public Future<Long> raiseEpoch() {
        return ask(target, new RespWriter().command("CLUSTER", "BUMPEPOCH"), 1).compose(lines -> {
            OptionalLong epoch = EpochReply.parse(lines.get(0).substring(1));
            return epoch.isPresent()
                    ? Future.succeededFuture(epoch.getAsLong())
                    : Future.failedFuture("the target refused a config epoch: " + lines.get(0));
        });
    }

    /** Has the target queue what {@link #take} carries out. Its config epoch has to be above the node's ({@link #raiseEpoch}). */
    public Future<Void> prepareToTake() {
        RespWriter out = new RespWriter();
        out.command("MULTI");
        out.command(withSlots("CLUSTER", "DELSLOTS"));
        out.command(withSlots("CLUSTER", "ADDSLOTS"));
        out.command("CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE");
        return accepted("the target", ask(target, out, 4));
    }

    /** Makes the target their owner; its clients' writes wait for {@link #resume}. */
    public Future<Void> take() {
        return execute("the target", target, 3);
    }

    /** Has the node queue what {@link #give} carries out. */
    public Future<Void> prepareToGive() {
        RespWriter out = new RespWriter();
        out.command("MULTI");
        out.command(withSlots("CLUSTER", "DELSLOTS"));
        each(slot -> out.command("CLUSTER", "SETSLOT", slot, "NODE", owner.id().hex()));
        return accepted("the node", ask(node, out, slots.size() + 2));
    }

    /** Has the node send clients to the target, as it was prepared to. */
    public Future<Void> give() {
        return execute("the node", node, slots.size() + 1);
    }

    private Future<Void> execute(String who, NetSocket socket, int queued) {
        return accepted(who, ask(socket, new RespWriter().command("EXEC"), queued + 1));
    }

    /** Has the node refuse the slots' clients; which node is theirs it hears from that one. */
    public Future<Void> drop() {
        // It refuses this for slots that are nobody's already.
        return ask(node, new RespWriter().command(withSlots("CLUSTER", "DELSLOTS")), 1)
                .mapEmpty();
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

    private Future<List<String>> ask(NetSocket socket, RespWriter commands, int lines) {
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

    private static Future<Void> accepted(String who, Future<List<String>> answers) {
        return answers.compose(lines -> {
            Optional<String> refusal =
                    lines.stream().filter(line -> line.startsWith("-")).findFirst();
            return refusal.isPresent()
                    ? Future.failedFuture(who + " refused: " + refusal.get().substring(1))
                    : Future.succeededFuture();
        });
    }
}

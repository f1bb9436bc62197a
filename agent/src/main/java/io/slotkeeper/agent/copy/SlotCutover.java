package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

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
    private final MigrationSockets sockets;
    private final AgentOptions options;
    private final SlotSet slots;
    private final Endpoint owner;
    private final List<RedisRequest> targetTransaction;
    private Connection source;
    private Connection target;
    private boolean learnsByGossip;
    /** The number of commands in the source's transaction, including {@code MULTI}. */
    private int queuedAtSource;

    /**
     * @param owner the target, which becomes the new owner
     */
    public SlotCutover(Vertx vertx, AgentOptions options, SlotSet slots, Endpoint owner) {
        this.vertx = vertx;
        this.sockets = new MigrationSockets(vertx, options);
        this.options = options;
        this.slots = slots;
        this.owner = owner;
        this.targetTransaction = List.of(
                RedisRequest.MULTI,
                withSlots("DELSLOTS"),
                withSlots("ADDSLOTS"),
                RedisRequest.of("CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE"));
    }

    public boolean matches(SlotSet moved, Endpoint to) {
        return slots.equals(moved) && owner.equals(to);
    }

    /**
     * Opens both connections without changing any slot. Fails if a different node is listening at the target's address.
     */
    public Future<SlotCutover> open() {
        Future<Void> reached = sockets.toTarget(RedisAddress.of(owner), CONNECTION_NAME)
                .compose(opened -> {
                    target = opened;
                    return identifyTarget();
                });
        return closeOnFailure(Future.all(openSourceOnly(), reached));
    }

    /** Opens only the connection to the source, which is enough for {@link #reassignOnSource} and {@link #unassignOnSource}. */
    public Future<SlotCutover> openSourceOnly() {
        return closeOnFailure(sockets.toTarget(options.redis(), CONNECTION_NAME)
                .compose(opened -> {
                    source = opened;
                    return send(source.serving(), List.of(RedisRequest.INFO_SERVER));
                })
                .compose(replies -> {
                    InfoReply server = InfoReply.of(replies);
                    if (!server.has("run_id")) {
                        return Future.failedFuture("the source's reply to INFO server has no run_id: "
                                + replies.getFirst().error());
                    }
                    learnsByGossip = server.supports(Capability.VALKEY_CLUSTER);
                    return learnsByGossip ? Future.succeededFuture() : prepareSource();
                }));
    }

    /** Fails unless both connections are still open. */
    public Future<SlotCutover> checkConnections() {
        return closeOnFailure(Future.all(queueAtSource(List.of(RedisRequest.PING)), identifyTarget()));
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
        return runOnTarget(List.of(RedisRequest.of("CLUSTER", "MYID")))
                .compose(replies -> replies.getFirst().text().equals(owner.id().hex())
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                "a node other than the target is listening at " + owner.host() + ":" + owner.port()));
    }

    /** Raises the target's config epoch above all epochs that it knows, and returns the resulting epoch. */
    public Future<Long> raiseEpoch() {
        return send(target, List.of(SlotRequests.BUMP_EPOCH))
                .map(List::getFirst)
                .compose(reply -> {
                    OptionalLong epoch = SlotRequests.epochIn(reply.text());
                    return epoch.isPresent()
                            ? Future.succeededFuture(epoch.getAsLong())
                            : Future.failedFuture(
                                    "the target refused CLUSTER BUMPEPOCH: " + reply.error() + reply.text());
                });
    }

    /**
     * Queues the target's transaction, which {@link #assignOnTarget} executes. The target's config epoch must be above the
     * source's (see {@link #raiseEpoch}).
     */
    public Future<Void> prepareTarget() {
        return runOnTarget(targetTransaction).mapEmpty();
    }

    /** Makes the target the owner of the slots. Its writes stay paused until {@link #unpauseTarget}. */
    public Future<Void> assignOnTarget() {
        return runOnTarget(List.of(RedisRequest.EXEC)).mapEmpty();
    }

    /** Queues the source's transaction, which {@link #reassignOnSource} executes. */
    private Future<Void> prepareSource() {
        List<RedisRequest> transaction = new ArrayList<>(List.of(RedisRequest.MULTI, withSlots("DELSLOTS")));
        slots.stream().forEach(slot -> transaction.add(SlotRequests.setOwner(slot, owner.id())));
        return queueAtSource(transaction);
    }

    /** Executes the source's queued transaction, so that the source redirects clients to the target. */
    public Future<Void> reassignOnSource() {
        return TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, source.executeUnparsed(queuedAtSource - 1))
                .compose(error -> error.isPresent()
                        ? Future.failedFuture(refusal("the source", error.get()))
                        : Future.succeededFuture());
    }

    /**
     * Unassigns the slots on the source, so that it rejects commands for them. The source learns the new owner from the
     * target's gossip.
     */
    public Future<Void> unassignOnSource() {
        // DELSLOTS fails for slots that are already unassigned, which is the desired state.
        return send(source, List.of(withSlots("DELSLOTS")))
                .compose(replies -> replies.getFirst().error().contains("already unassigned")
                        ? Future.succeededFuture()
                        : requireAccepted("the source", replies).mapEmpty());
    }

    /** Ends the target's write pause. */
    public Future<Void> unpauseTarget() {
        return send(target, List.of(RedisRequest.UNPAUSE)).mapEmpty();
    }

    /**
     * Makes the target announce its slots to these nodes. {@code CLUSTER MEET} does that, because a handshake carries
     * the sender's slots.
     */
    public Future<Void> announce(List<ClusterNodeLine> others) {
        return others.isEmpty()
                ? Future.succeededFuture()
                : send(target, others.stream().map(SlotRequests::meet).toList()).mapEmpty();
    }

    /** Closes both connections. */
    public Future<Void> close() {
        return sockets.close();
    }

    private RedisRequest withSlots(String subcommand) {
        return SlotRequests.withSlots(subcommand, slots.stream());
    }

    private Future<Void> queueAtSource(List<RedisRequest> requests) {
        queuedAtSource += requests.size();
        return send(source, requests)
                .compose(replies -> requireAccepted("the source", replies))
                .mapEmpty();
    }

    private Future<List<NodeReply>> runOnTarget(List<RedisRequest> requests) {
        return send(target, requests)
                .compose(replies -> NodeReply.requireAccepted(replies, error -> {
                    String text = refusal("the target", error);
                    return CommandRefusal.isIn(error) ? MoveProblem.TARGET_REFUSES.message(text) : text;
                }));
    }

    private Future<List<NodeReply>> send(NodeCommands node, List<RedisRequest> requests) {
        return TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, node.run(requests));
    }

    private static Future<List<NodeReply>> requireAccepted(String nodeLabel, List<NodeReply> replies) {
        return NodeReply.requireAccepted(replies, error -> refusal(nodeLabel, error));
    }

    private static String refusal(String nodeLabel, String error) {
        return nodeLabel + " refused the cutover: " + error;
    }
}

package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.StaleReplica;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.driver.cluster.Takeover;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Sends {@code CLUSTER FAILOVER TAKEOVER} and the probe that verifies it as one pipeline, so that a promotion takes one
 * round trip.
 *
 * <p>The takeover's transaction also sets the IMPORTING and MIGRATING states, and runs {@code CLUSTER FORGET} for
 * former primaries whose latest claims the node has not received.
 *
 * @param shortenRejoinDelay shortens the delay before the new primary accepts writes after it was in a minority
 */
record ClusterPromotion(Vertx vertx, WatchedNode node, Runnable shortenRejoinDelay) implements Promotion {
    private static final long FOREIGN_SLOTS_TIMEOUT_NANOS = 1_000_000_000L;
    /**
     * How long to wait for the node to learn its primary's slots. Without them the node cannot be promoted, and the
     * leader picks another replica.
     */
    private static final long NO_SLOTS_TIMEOUT_NANOS = 200_000_000L;
    /**
     * How long to wait for the node to learn the rest of its primary's slots. Nodes perform handshakes ten times per
     * second.
     */
    private static final long PARTIAL_SLOTS_TIMEOUT_NANOS = 500_000_000L;

    private static final long GOSSIP_POLL_MILLIS = 2;
    private static final RedisRequest TAKEOVER = RedisRequest.of("CLUSTER", "FAILOVER", "TAKEOVER");

    /**
     * A takeover that is not propagated. During a takeover, Valkey 9 deletes keys in other nodes' slots and then
     * propagates the takeover as a write. That command terminates its replicas, and the node repeats the takeover
     * whenever it loads its AOF.
     */
    private static final RedisRequest UNREPLICATED_TAKEOVER = RedisRequest.of(
            "EVAL", "redis.set_repl(redis.REPL_NONE) return redis.call('CLUSTER', 'FAILOVER', 'TAKEOVER')", "0");

    @Override
    public Future<Optional<String>> prepare(AgentCommand.Promote command) {
        return awaitSlotGossip(command)
                .compose(foreignSlots -> foreignSlots.isEmpty()
                        ? refreshIfNeeded(command).map(Optional.<String>empty())
                        : Future.succeededFuture(Optional.of("the node has not learned yet that slots "
                                + foreignSlots.abbreviated() + " belong to another shard")));
    }

    /**
     * Refreshes the node's state only if needed, which saves most promotions a round trip. The known slots and slot
     * states may be a second old.
     */
    private Future<Void> refreshIfNeeded(AgentCommand.Promote command) {
        boolean known = node.isViewFresh()
                && command.slotStates().isEmpty()
                && slotsOf(takeover(command), slots -> slots.slotsToAdd().union(slots.misattributedSlots()))
                        .isEmpty();
        return known ? Future.succeededFuture() : node.refresh();
    }

    @Override
    public Optional<String> obstacle(AgentCommand.Promote command) {
        return takeover(command).flatMap(slots -> slots.obstacle().or(() -> serverObstacle(slots)));
    }

    @Override
    public Future<Outcome> execute(
            AgentCommand.Promote command,
            UnaryOperator<Future<List<NodeReply>>> tracker,
            BooleanSupplier stillAllowed) {
        Optional<Takeover> slots = takeover(command);
        Optional<NodeId> before = node.view().flatMap(ReportedNodeState::primary);
        boolean unannounced = !slotsOf(slots, Takeover::slotsToAdd).isEmpty();
        return tracker.apply(send(command, slots, stillAllowed))
                .compose(replies -> unannounced
                        ? node.run(meetRequests()).map(meetReplies -> replies)
                        : Future.succeededFuture(replies))
                .compose(replies -> {
                    Outcome outcome =
                            verifyPromotion(command.slots(), errorIn(replies)).markFresh();
                    Optional<NodeId> tiedPrimary = before.filter(this::hasEpochTie);
                    return tiedPrimary.isEmpty()
                            ? Future.succeededFuture(outcome)
                            : node.runAndRefresh(List.of(SlotRequests.forget(tiedPrimary.get())))
                                    .map(forgotten -> outcome);
                })
                .onSuccess(outcome -> shortenRejoinDelayIfNeeded());
    }

    /**
     * Sends the takeover. If Valkey does not allow the script, falls back to the plain takeover, which is better than a
     * shard without a primary.
     */
    private Future<List<NodeReply>> send(
            AgentCommand.Promote command, Optional<Takeover> slots, BooleanSupplier stillAllowed) {
        if (!node.is(ReportedNodeState::mayBeValkey)) {
            return node.runAndRefresh(takeOverRequests(command, slots, TAKEOVER));
        }
        return node.runAndRefresh(takeOverRequests(command, slots, UNREPLICATED_TAKEOVER))
                .compose(replies -> StaleReplica.hasRefused(replies) && maySendAgain(command, stillAllowed)
                        ? StaleReplica.run(
                                node::runAndRefresh,
                                takeOverRequests(command, takeover(command), UNREPLICATED_TAKEOVER))
                        : Future.succeededFuture(replies))
                .compose(replies -> maySendAgain(command, stillAllowed)
                        ? node.runAndRefresh(takeOverRequests(command, takeover(command), TAKEOVER))
                        : Future.succeededFuture(replies));
    }

    private boolean maySendAgain(AgentCommand.Promote command, BooleanSupplier stillAllowed) {
        return takeover(command).isPresent() && stillAllowed.getAsBoolean();
    }

    /**
     * Shortens the rejoin delay. A node that has long been unable to reach most primaries keeps rejecting writes for
     * seconds after they are back.
     */
    private void shortenRejoinDelayIfNeeded() {
        if (node.is(view -> view.role() == NodeRole.PRIMARY && !view.clusterOk())) {
            shortenRejoinDelay.run();
        }
    }

    /**
     * Returns whether the previous primary's config epoch is at least as high as the promoted node's. A takeover keeps
     * a config epoch that is already the highest known, and a restarted Redis 6.2 replica loads its primary's epoch
     * from its cluster config file.
     *
     * <p>Redis would break the tie by node ID, so the node must forget the previous primary until the leader has
     * resolved the tie.
     */
    private boolean hasEpochTie(NodeId before) {
        long own = node.view()
                .filter(nodeState -> nodeState.role() == NodeRole.PRIMARY)
                .map(ReportedNodeState::configEpoch)
                .orElse(Long.MAX_VALUE);
        return node.clusterNode(before)
                .filter(line -> line.configEpoch() >= own)
                .isPresent();
    }

    /**
     * Builds the takeover requests. The IMPORTING and MIGRATING states are set atomically with the promotion, so that a
     * migrated key never appears to be missing.
     *
     * <p>A node that is already promoted gets no transaction: it has those states, and Valkey 9 fails an assertion when
     * a primary with replicas receives slot commands in a transaction.
     */
    private List<RedisRequest> takeOverRequests(
            AgentCommand.Promote command, Optional<Takeover> slots, RedisRequest takeover) {
        List<RedisRequest> requests = withSlotCommands(takeover, slots);
        slots.map(Takeover::slotStates)
                .orElse(command.slotStates())
                .forEach(stateChange -> stateChange.slots().stream()
                        .forEach(slot ->
                                requests.addAll(SlotRequests.set(stateChange.kind(), slot, stateChange.node()))));
        command.formerPrimaries().stream()
                .filter(this::isClaimUnknown)
                .forEach(former -> requests.add(SlotRequests.forget(former.node())));
        boolean promoted = node.isPrimary();
        if (!promoted && requests.size() > 1) {
            requests.add(0, RedisRequest.MULTI);
            requests.add(RedisRequest.EXEC);
        }
        if (!promoted && node.is(ReportedNodeState::fullSyncBlocked)) {
            requests.add(0, RedisRequest.MARK_AS_ELECTED);
        }
        return requests;
    }

    /**
     * Returns whether the takeover might not outrank this former primary. The takeover picks the next config epoch
     * above those that the node knows. That may be too low if the node does not replicate from the former primary yet,
     * or does not know its latest epoch.
     */
    private boolean isClaimUnknown(FormerPrimary former) {
        boolean follows = node.view()
                .flatMap(ReportedNodeState::primary)
                .filter(former.node()::equals)
                .isPresent();
        return node.clusterNode(former.node())
                .filter(line -> !follows || line.configEpoch() < former.configEpoch())
                .isPresent();
    }

    /**
     * Waits for gossip to correct the node's view of slot ownership, which normally takes milliseconds. Returns the
     * slots that the node still wrongly assigns to its shard.
     *
     * <p>A replica that still assigns migrated slots to its own shard would claim them with a newer config epoch, and
     * their owner would delete its keys. A replica that still assigns the shard's slots to an earlier primary would get
     * no slots.
     */
    private Future<SlotSet> awaitSlotGossip(AgentCommand.Promote command) {
        long start = System.nanoTime();
        return Retry.until(
                () -> {
                    Optional<Takeover> slots = takeover(command);
                    SlotSet foreignSlots = slotsOf(slots, Takeover::foreignSlots);
                    long waited = System.nanoTime() - start;
                    boolean finished = foreignSlots.isEmpty()
                            ? waited >= gossipTimeoutNanos(command, slots)
                            : waited > FOREIGN_SLOTS_TIMEOUT_NANOS;
                    return Future.succeededFuture(finished ? Optional.of(foreignSlots) : Optional.empty());
                },
                () -> node.refresh().compose(read -> vertx.timer(GOSSIP_POLL_MILLIS)));
    }

    /**
     * Returns how long to wait for the node to learn the shard's slots. Only a switchover waits for all of them: its
     * old primary is still up to announce them, and would otherwise need a full sync.
     */
    private static long gossipTimeoutNanos(AgentCommand.Promote command, Optional<Takeover> takeover) {
        if (command.minOffset() > 0 && takeover.filter(Takeover::isPartial).isPresent()) {
            return PARTIAL_SLOTS_TIMEOUT_NANOS;
        }
        return takeover.filter(Takeover::gainsNoSlots).isPresent() ? NO_SLOTS_TIMEOUT_NANOS : 0;
    }

    private static SlotSet slotsOf(Optional<Takeover> takeover, Function<Takeover, SlotSet> which) {
        return takeover.map(which).orElse(SlotSet.empty());
    }

    /** Predicts the takeover from the node's last reported state; empty if the node is not a replica. */
    private Optional<Takeover> takeover(AgentCommand.Promote command) {
        return node.view()
                .filter(nodeState -> nodeState.role() == NodeRole.REPLICA)
                .flatMap(nodeState -> node.clusterNodes())
                .map(nodes -> new Takeover(
                        command,
                        followedPrimary().map(ClusterNodeLine::slots),
                        slotsOfUpstreamPrimary(),
                        nodes.lines().stream().map(ClusterNodeLine::slots).toList()));
    }

    private SlotSet slotsOfUpstreamPrimary() {
        return followedPrimary()
                .flatMap(ClusterNodeLine::primary)
                .flatMap(node::clusterNode)
                .map(ClusterNodeLine::slots)
                .orElse(SlotSet.empty());
    }

    /**
     * Returns {@code CLUSTER MEET} requests for the other nodes. The takeover announced only the slots that it brought,
     * and a handshake announces all slots.
     */
    private List<RedisRequest> meetRequests() {
        return node.view()
                .flatMap(nodeState -> node.clusterNodes().map(nodes -> SlotRequests.meetAll(nodes, nodeState.id())))
                .orElse(List.of());
    }

    private Optional<ClusterNodeLine> followedPrimary() {
        return node.view().flatMap(ReportedNodeState::primary).flatMap(node::clusterNode);
    }

    private Outcome verifyPromotion(SlotSet slots, String error) {
        if (!node.isViewFresh()) {
            return Outcome.unknown(
                    "the node replied to the takeover (" + error + ") but did not report its resulting state");
        }
        if (node.is(view -> view.isPrimaryOf(slots))) {
            return Outcome.DONE;
        }
        String state = node.isPrimary() ? "it owns none of the slots " + slots.abbreviated() : "it is not a primary";
        return Outcome.failed("the node was not promoted: " + (error.isEmpty() ? state : error + "; " + state));
    }

    /** Returns the first error; empty if there is none. In a transaction, the takeover's error is inside the {@code EXEC} array. */
    private static String errorIn(List<NodeReply> replies) {
        return NodeReply.firstError(replies)
                .or(() -> NodeReply.firstError(replies.getLast().elements()))
                .orElse("");
    }

    /**
     * Orders a takeover and the commands that give the replica additional slots.
     *
     * <p>During a takeover, Valkey deletes the keys of all slots that it neither owns nor imports, and Redis 8.4 deletes
     * some of them. Both therefore get their slots before the takeover. A replica cannot set slots to IMPORTING, so a
     * Valkey replica temporarily owns the slots that it will only import, and those that it wrongly attributes to another
     * node. That ownership ends within the transaction, before Valkey announces its slots.
     *
     * <p>From Valkey 9.2 on, a replica cannot own slots. It gets them after the takeover, and is not promoted if that would delete keys.
     *
     * <p>Returns the takeover and its surrounding commands as a mutable list. {@code slots} is empty if the node is not a
     * replica.
     */
    private List<RedisRequest> withSlotCommands(RedisRequest takeover, Optional<Takeover> slots) {
        List<RedisRequest> requests = new ArrayList<>();
        if (slots.isEmpty()) {
            requests.add(takeover);
            return requests;
        }
        Optional<ReportedNodeState> valkey = node.view()
                .filter(ReportedNodeState::mayBeValkey)
                .filter(nodeState -> !node.isValkeyWith(Capability.REPLICAS_REFUSE_SLOTS));
        SlotSet temporarySlots = valkey.map(nodeState -> temporarySlots(
                        slots.get(), nodeState, node.isValkeyWith(Capability.ANNOUNCES_AFTER_TRANSACTION)))
                .orElse(SlotSet.empty());
        // Use one command per slot: a slot without an owner fails its whole command, and the temporary ownership must
        // end regardless of what gossip has changed.
        temporarySlots.stream().mapToObj(SlotRequests::disown).forEach(requests::add);
        requests.addAll(SlotRequests.chunked("ADDSLOTS", temporarySlots));
        requests.addAll(SlotRequests.chunked("DELSLOTS", slots.get().slotsToUnassign()));
        requests.addAll(SlotRequests.chunked("ADDSLOTS", slots.get().slotsToAdd()));
        boolean deletesKeys = valkey.isPresent() || node.is(ReportedNodeState::mayTrimAtTakeover);
        requests.add(deletesKeys ? requests.size() : 0, takeover);
        requests.addAll(SlotRequests.chunked("DELSLOTS", temporarySlots));
        return requests;
    }

    /** Returns why the takeover must not run on this server; empty if it may. */
    private Optional<String> serverObstacle(Takeover slots) {
        return node.view()
                .filter(nodeState -> node.isValkeyWith(Capability.REPLICAS_REFUSE_SLOTS))
                .map(nodeState -> slots.slotsAtRisk(nodeState.anomalies().open()))
                .filter(atRisk -> !atRisk.isEmpty())
                .map(atRisk -> "a takeover would delete the keys of slots " + atRisk.abbreviated()
                        + ", which the node neither imports nor attributes to its primary");
    }

    /**
     * Returns the slots to own temporarily. Awaited slots are included even if the node was seen importing them,
     * because their IMPORTING state may have been cleared since.
     */
    private static SlotSet temporarySlots(
            Takeover slots, ReportedNodeState nodeState, boolean announcesAfterTransaction) {
        return announcesAfterTransaction
                ? slots.awaitedSlots()
                        .union(slots.slotsWithoutState(nodeState.anomalies().open()))
                        .union(slots.misattributedSlots())
                : slots.awaitedSlots();
    }
}

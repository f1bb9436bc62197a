package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.decide.FailoverSettings;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.SlotSplit;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A cluster for scenarios: two coordinators, whose leader the test chooses, and what people, other tools and bad luck do to its nodes. What
 * the coordinators want done is kept, to be looked at.
 *
 * <pre>{@code
 * StagedCluster cluster = StagedCluster.formed(3, 1);                 // 3 shards, 1 replica each
 * cluster.crash(cluster.primaryOf("s1"));
 * cluster.runUntil(cluster::allActive, 1000);                         // virtual milliseconds
 * }</pre>
 */
public final class StagedCluster extends FakeCluster {
    private static final long FORMATION_MILLIS = 20_000;
    private static final int FIRST_PORT = 7000;

    private StagedCluster(ControlOptions options) {
        this(options, options);
    }

    private StagedCluster(ControlOptions options, ControlOptions ofSecond) {
        super(options, FakeLog::new);
        log().add(addCoordinator(0));
        log().add(addCoordinator(ofSecond, 0));
        log().elect(coordinators().get(0));
    }

    /** No agents yet. */
    public static StagedCluster wanting(ControlOptions options) {
        return new StagedCluster(options.withWarmUpRounds(3));
    }

    /** The same; the coordinator that does not lead was started for another size. */
    public static StagedCluster wanting(ClusterSettings ofLeader, ClusterSettings ofOther) {
        return new StagedCluster(
                ControlOptions.of(ofLeader).withWarmUpRounds(3),
                ControlOptions.of(ofOther).withWarmUpRounds(3));
    }

    /** As many agents and nodes as are wanted, and nothing done yet. */
    public static StagedCluster gathered(int shards, int replicas) {
        return gathered(shards, replicas, false);
    }

    private static StagedCluster gathered(int shards, int replicas, boolean promotePartitioned) {
        return gathered(ControlOptions.of(new ClusterSettings(shards, replicas))
                .withFailover(FailoverSettings.defaults().withPromotePartitioned(promotePartitioned)));
    }

    private static StagedCluster gathered(ControlOptions options) {
        StagedCluster cluster = new StagedCluster(options.withWarmUpRounds(3));
        for (int i = 0; i < options.desiredSize().nodes(); i++) {
            cluster.addAgent();
        }
        return cluster;
    }

    /** A ready cluster whose primaries hold some keys. Nothing has been failed over for a long time. */
    public static StagedCluster formed(int shards, int replicas) {
        return formed(shards, replicas, false);
    }

    /** The same; it replaces partitioned primaries, or not. */
    public static StagedCluster formed(int shards, int replicas, boolean promotePartitioned) {
        return formed(gathered(shards, replicas, promotePartitioned));
    }

    /** The same; its coordinators have other options than the usual ones. */
    public static StagedCluster formed(ControlOptions options) {
        return formed(gathered(options));
    }

    private static StagedCluster formed(StagedCluster cluster) {
        if (!cluster.runUntil(cluster::isReady, FORMATION_MILLIS)) {
            throw new IllegalStateException("the cluster was not formed: " + cluster.map());
        }
        cluster.run(3000);
        cluster.map().shards().forEach(shard -> cluster.write(shard.id(), 100));
        cluster.run(200);
        return cluster;
    }

    /** A cluster that runs by itself, with agents beside it and coordinators that form none. */
    public static StagedCluster running(int shards, int replicas) {
        return running(shards, replicas, true);
    }

    /**
     * The same.
     *
     * @param adopt whether its coordinators were started to adopt it; others would form a cluster of fresh nodes
     */
    public static StagedCluster running(int shards, int replicas, boolean adopt) {
        StagedCluster cluster = gathered(
                ControlOptions.of(new ClusterSettings(shards, replicas)).withAdopt(adopt));
        List<FakeNode> nodes = List.copyOf(cluster.redis().nodes());
        for (int i = 0; i < nodes.size(); i++) {
            FakeNode node = nodes.get(i);
            nodes.forEach(other -> node.known.add(other.id));
            node.syncHeld = false;
            node.configEpoch = i % shards + 1L;
            if (i < shards) {
                node.own(SlotSet.of(SlotSplit.even(shards).get(i)));
            } else {
                node.follow(nodes.get(i % shards).id);
            }
        }
        cluster.redis().gossipSoon();
        cluster.run(3000);
        return cluster;
    }

    /** The other coordinator is elected, and the one that led does not know. */
    public void changeLeaderUnnoticed() {
        log().electUnnoticed(
                        leader().equals(coordinators().get(0))
                                ? coordinators().get(1)
                                : coordinators().get(0));
    }

    /** Nobody leads, and nothing that the coordinators want is done any more. */
    public void stopCoordinators() {
        agents().forEach(this::isolateFromCoordinators);
    }

    /** All of them at once: they keep their log, and know nothing of what agents have reported. */
    public void restartCoordinators() {
        coordinators().forEach(FakeCoordinator::crash);
        run(1000);
        coordinators().forEach(FakeCoordinator::restart);
        log().elect(coordinators().get(0));
    }

    /** The log whose leader the test chooses. */
    public FakeLog log() {
        return (FakeLog) consensus();
    }

    public List<FakeAgent> replicasOf(String shard) {
        return shard(shard).replicas().stream().map(node -> agent(node.agent())).toList();
    }

    /** The other coordinator takes the leadership over. */
    public void changeLeader() {
        log().elect(
                        leader().equals(coordinators().get(0))
                                ? coordinators().get(1)
                                : coordinators().get(0));
    }

    /** Ready, and the analysis finds nothing. */
    public boolean isWell() {
        return leader().loop().overview(leader().now()).phase().equals("active");
    }

    /** Nobody leads until {@link #changeLeader()}. */
    public void loseLeader() {
        leader().step(new ControlEvent.LeadershipLost());
    }

    public boolean runUntil(BooleanSupplier condition, long millis) {
        return time().runUntil(condition, millis);
    }

    /** Every node that goes crashes in the same moment, and only then do the agents report. */
    public void crashTogether(List<FakeAgent> victims) {
        victims.forEach(agent -> redis().crash(agent.node()));
        victims.forEach(bus()::report);
    }

    /** The node dies and is back, before its agent could see it gone, without its nodes.conf: empty and with a new id. */
    public void returnAsAnother(FakeAgent agent) {
        redis().crash(agent.node());
        FakeNode other = new FakeNode(FakeNode.id(redis().nodes().size() + 1), agent.node().port);
        redis().add(other);
        agent.replaceNode(other);
        start(agent, true);
    }

    /** Somebody ran {@code CLUSTER RESET} on a replica, which empties it. */
    public void makeStray(FakeAgent agent) {
        agent.node().role = NodeRole.PRIMARY;
        agent.node().primary = Optional.empty();
        agent.node().empty();
    }

    /** A replica is back as another process that takes itself for the primary of its shard's slots, fenced as before a failover; no gossip reaches it. */
    public void makeClaimant(FakeAgent agent, long keys, long configEpochAbovePrimary) {
        FakeNode primary = redis().nodes().stream()
                .filter(n -> n.id.equals(agent.node().primary.orElseThrow()))
                .findFirst()
                .orElseThrow();
        makeStray(agent);
        agent.node().runId += "-claims";
        agent.node().own(primary.slots);
        agent.node().configEpoch = primary.configEpoch + configEpochAbovePrimary;
        agent.node().currentEpoch = Math.max(agent.node().currentEpoch, agent.node().configEpoch);
        agent.node().keys = keys;
        agent.node().fenced = true;
    }

    /** A node was down while slots of a shard came to another one, whose former owner has taken a higher config epoch since. */
    public void holdOnTo(FakeAgent viewer, SlotSet slots, String former, String present) {
        FakeNode owner = primaryOf(former).node();
        redis().commands().bumpEpoch(owner);
        viewer.node().formerOwner = Optional.of(
                new FakeNode.FormerOwner(slots, owner, primaryOf(present).node()));
    }

    /** Whether a node takes a former owner of slots for the present one. */
    public boolean isMistaken(FakeAgent viewer) {
        return viewer.node().believedOwner().isPresent();
    }

    /** As {@link #makeClaimant}, but the slots are gone and the keys are left. */
    public void makeHoarder(FakeAgent agent, long keys) {
        makeStray(agent);
        agent.node().keys = keys;
    }

    /** Somebody ran {@code CLUSTER SETSLOT} on both nodes by hand, and moved some of the slot's keys. */
    public void openSlot(int slot, FakeAgent from, FakeAgent to, long movedKeys) {
        SlotSet one = SlotSet.of(SlotRange.of(slot));
        from.node().openSlots = List.of(new OpenSlotGroup(Direction.MIGRATING, to.node().id, one));
        to.node().openSlots = List.of(new OpenSlotGroup(Direction.IMPORTING, from.node().id, one));
        to.node().strandedKeys = movedKeys;
    }

    /** A node without agent that all others know: somebody introduced it by hand, or it was forgotten and came back. */
    public FakeNode addStranger() {
        FakeNode stranger = new FakeNode(FakeNode.id(0xabcdef), FIRST_PORT - 1);
        redis().nodes().forEach(node -> {
            node.known.add(stranger.id);
            stranger.known.add(node.id);
        });
        redis().add(stranger);
        return stranger;
    }

    /** Somebody has introduced one more node to all and made it a replica. Its agent has not reported yet. */
    public FakeAgent addReplicaByHand(FakeAgent primary) {
        FakeAgent agent = addAgent();
        redis().nodes().forEach(node -> {
            node.known.add(agent.node().id);
            agent.node().known.add(node.id);
        });
        agent.node().syncHeld = false;
        agent.node().follow(primary.node().id);
        redis().gossipSoon();
        return agent;
    }

    /** The node comes back at another address, and no other node finds it there. */
    public void move(FakeAgent agent, String host) {
        agent.moveTo(host);
        redis().nodes().stream().filter(node -> !node.equals(agent.node())).forEach(node -> {
            node.lost.add(agent.node().id);
            agent.node().lost.add(node.id);
        });
        bus().report(agent);
    }

    /** All nodes come back at new addresses, and the old addresses drop packets. */
    public void moveAllAndDropPackets() {
        List<FakeAgent> all = List.copyOf(agents());
        for (int i = 0; i < all.size(); i++) {
            FakeAgent agent = all.get(i);
            agent.moveTo("10.9.9." + (i + 1));
            all.subList(0, i).forEach(other -> redis().commands().blackHole(agent.node(), other.node()));
        }
        all.forEach(bus()::report);
    }

    /** Whether the node and all others have connections to each other. */
    public boolean knowsEverybody(FakeAgent agent) {
        return agent.node().lost.isEmpty()
                && redis().nodes().stream()
                        .noneMatch(node -> node.lost.contains(agent.node().id)
                                || redis().commands().isBlackHoled(node, agent.node()));
    }

    /** The node is a replica whose first sync is not finished: its primary holds it back. */
    public void forgetSync(FakeAgent replica) {
        redis().holdSync(replica.node());
        bus().report(replica);
    }

    /** Hazelcast tells all coordinators that an agent has left. */
    public void depart(FakeAgent agent) {
        agent.stop();
        coordinators().forEach(c -> c.step(new ControlEvent.AgentDeparted(agent.name())));
    }

    public long wish(ManagementAction action, boolean dryRun) {
        return request(new ManagementRequest(action, dryRun));
    }

    /** What was answered to a wish; empty while nothing was. */
    public Optional<ManagementResult> told(long requestId) {
        return answer(requestId, ManagementResult.class);
    }

    /** A replica becomes primary by the nodes' own failover. */
    public void failOverNatively(FakeAgent replica) {
        redis().commands().takeOver(replica.node());
    }

    public Optional<MaintenanceResult> maintenanceAnswer(long requestId) {
        return answer(requestId, MaintenanceResult.class);
    }

    public Optional<OperationResult> operationAnswer(long requestId) {
        return answer(requestId, OperationResult.class);
    }

    public Optional<PromotionResult> answer(long requestId) {
        return answer(requestId, PromotionResult.class);
    }

    /** Asks the leader for a fault. */
    public long drill(DrillRequest request) {
        return request(request);
    }

    public Optional<DrillResult> drillAnswer(long requestId) {
        return answer(requestId, DrillResult.class);
    }

    private <R extends Result> Optional<R> answer(long requestId, Class<R> kind) {
        return effects(Effect.Answer.class)
                .filter(answer -> answer.requestId() == requestId)
                .map(answer -> kind.cast(answer.result()))
                .findFirst();
    }

    /** What any coordinator wanted done, by kind; in order for each coordinator. */
    public <T extends Effect> Stream<T> effects(Class<T> kind) {
        return coordinators().stream()
                .flatMap(c -> c.effects().stream())
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** Orders of one kind that were sent to anybody. */
    public List<Effect.Send> sent(Class<? extends AgentCommand> command) {
        return effects(Effect.Send.class)
                .filter(send -> command.isInstance(send.command().command()))
                .toList();
    }

    /** For tests that compare with the slot map. */
    public Node nodeOf(FakeAgent agent) {
        return consensus().state().nodes().get(agent.node().id());
    }

    /** Whether a shard has come to an epoch, and its primary serves. */
    public boolean isActive(String shard, long epoch) {
        return shard(shard).state() == ShardState.ACTIVE && shard(shard).epoch() == epoch;
    }
}

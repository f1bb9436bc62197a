package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.candidate.FailoverSettings;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.SlotSplit;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A simulated cluster for scripted scenarios. It has two coordinators, and the test chooses the leader. Its methods
 * inject faults and imitate changes by operators or external tools. All effects of the coordinators are recorded for
 * assertions.
 *
 * <pre>{@code
 * StagedCluster cluster = StagedCluster.formed(3, 1);                 // 3 shards, 1 replica each
 * cluster.crash(cluster.primaryOf("s1"));
 * cluster.runUntil(cluster::allActive, 1000);                         // virtual milliseconds
 * }</pre>
 */
public final class StagedCluster extends FakeCluster implements ExternalChanges {
    private static final long FORMATION_MILLIS = 20_000;

    private StagedCluster(ControlOptions options) {
        this(options, options);
    }

    private StagedCluster(ControlOptions options, ControlOptions secondOptions) {
        super(options, FakeLog::new);
        log().add(addCoordinator(0));
        log().add(addCoordinator(secondOptions, 0));
        log().elect(coordinators().get(0));
    }

    /** Creates a cluster that has coordinators but no agents yet. */
    public static StagedCluster withoutAgents(ControlOptions options) {
        return new StagedCluster(options.withWarmUpRounds(3));
    }

    /** Creates a cluster without agents whose two coordinators are configured for different cluster sizes. */
    public static StagedCluster withoutAgents(ClusterSettings leaderSize, ClusterSettings followerSize) {
        return new StagedCluster(
                ControlOptions.of(leaderSize).withWarmUpRounds(3),
                ControlOptions.of(followerSize).withWarmUpRounds(3));
    }

    /** Creates all agents and nodes for a cluster of this size. Formation has not started yet. */
    public static StagedCluster unformed(int shards, int replicas) {
        return unformed(shards, replicas, false);
    }

    private static StagedCluster unformed(int shards, int replicas, boolean promotePartitioned) {
        return unformed(ControlOptions.of(new ClusterSettings(shards, replicas))
                .withFailover(FailoverSettings.defaults().withPromotePartitioned(promotePartitioned)));
    }

    private static StagedCluster unformed(ControlOptions options) {
        StagedCluster cluster = new StagedCluster(options.withWarmUpRounds(3));
        for (int i = 0; i < options.desiredSize().nodes(); i++) {
            cluster.addAgent();
        }
        return cluster;
    }

    /** Creates a ready cluster with 100 keys per shard. No recent failover delays the next one. */
    public static StagedCluster formed(int shards, int replicas) {
        return formed(shards, replicas, false);
    }

    /** Creates a ready cluster, and sets whether the leader fails over partitioned primaries. */
    public static StagedCluster formed(int shards, int replicas, boolean promotePartitioned) {
        return formed(unformed(shards, replicas, promotePartitioned));
    }

    /** Creates a ready cluster whose coordinators use these options. */
    public static StagedCluster formed(ControlOptions options) {
        return formed(unformed(options));
    }

    /** Creates a ready cluster whose coordinators announce no higher feature level than this one. */
    public static StagedCluster formedAtLevel(int level, int shards, int replicas) {
        StagedCluster cluster = new StagedCluster(
                ControlOptions.of(new ClusterSettings(shards, replicas)).withWarmUpRounds(3));
        cluster.readableLevel(level);
        IntStream.range(0, shards * (1 + replicas)).forEach(node -> cluster.addAgent());
        return formed(cluster);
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

    /**
     * Creates an existing Redis Cluster that Slotkeeper does not manage yet. Its nodes have agents, and the
     * coordinators wait to adopt it.
     */
    public static StagedCluster unmanaged(int shards, int replicas) {
        return unmanaged(shards, replicas, true);
    }

    /**
     * Creates an existing Redis Cluster that Slotkeeper does not manage yet.
     *
     * @param adopt whether the coordinators were started to adopt a cluster; otherwise they would form one from fresh
     *     nodes
     */
    public static StagedCluster unmanaged(int shards, int replicas, boolean adopt) {
        ControlOptions sized = ControlOptions.of(new ClusterSettings(shards, replicas));
        StagedCluster cluster = unformed(new ControlOptions(
                sized.desiredSize(),
                sized.clusterExpected(),
                sized.detection(),
                sized.failover(),
                sized.leaseMillis(),
                sized.policies(),
                adopt,
                sized.warmUpRounds(),
                sized.migration()));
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

    /** Elects the other coordinator. The old leader does not notice. */
    public void changeLeaderUnnoticed() {
        log().electUnnoticed(
                        leader().equals(coordinators().get(0))
                                ? coordinators().get(1)
                                : coordinators().get(0));
    }

    /** Cuts all agents off from the coordinators, which has the same effect as a control-plane outage. */
    public void stopCoordinators() {
        agents().forEach(this::isolateFromCoordinators);
    }

    /** Restarts all coordinators together. They keep their log, but lose the state from earlier heartbeats. */
    public void restartCoordinators() {
        coordinators().forEach(FakeCoordinator::crash);
        run(1000);
        coordinators().forEach(FakeCoordinator::restart);
        log().elect(coordinators().get(0));
    }

    /** Returns the log, whose leader the test chooses. */
    public FakeLog log() {
        return (FakeLog) consensus();
    }

    public List<FakeAgent> replicasOf(String shard) {
        return shard(shard).replicas().stream().map(node -> agent(node.agent())).toList();
    }

    /** Makes the other coordinator the leader. */
    public void changeLeader() {
        log().elect(
                        leader().equals(coordinators().get(0))
                                ? coordinators().get(1)
                                : coordinators().get(0));
    }

    /** Returns whether the cluster is ready and has no findings. */
    public boolean isHealthy() {
        return leader().loop().overview(leader().now()).phase().equals("active");
    }

    /** Leaves the cluster without a leader until {@link #changeLeader()} is called. */
    public void loseLeader() {
        leader().step(new ControlEvent.LeadershipLost());
    }

    public boolean runUntil(BooleanSupplier condition, long millis) {
        return time().runUntil(condition, millis);
    }

    /** Crashes all these nodes before any of their agents sends a heartbeat. */
    public void crashTogether(List<FakeAgent> agents) {
        agents.forEach(agent -> redis().crash(agent.node()));
        agents.forEach(bus()::report);
    }

    /** Stops an agent, and notifies all coordinators that it has left, as Hazelcast does. */
    public void stopAndLeave(FakeAgent agent) {
        agent.stop();
        coordinators().forEach(c -> c.step(new ControlEvent.AgentDeparted(agent.name())));
    }

    public long requestManagement(ManagementAction action, boolean dryRun) {
        return request(new ManagementRequest(action, dryRun, Optional.empty()));
    }

    /** Returns the result of a management request, or empty if there is no answer yet. */
    public Optional<ManagementResult> managementAnswer(long requestId) {
        return answer(requestId, ManagementResult.class);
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

    /** Requests a drill from the leader, and returns the ID of the request. */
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

    /** Returns the effects of this type from all coordinators. The effects of each coordinator are in order. */
    public <T extends Effect> Stream<T> effects(Class<T> kind) {
        return coordinators().stream()
                .flatMap(c -> c.effects().stream())
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** Returns the commands of this type that were sent to any agent. */
    public List<Effect.Send> sent(Class<? extends AgentCommand> command) {
        return effects(Effect.Send.class)
                .filter(send -> command.isInstance(send.command().command()))
                .toList();
    }

    /** Returns the agent's node as it is registered in the cluster state. */
    public Node nodeOf(FakeAgent agent) {
        return consensus().state().nodes().get(agent.node().id());
    }

    /** Returns whether the shard is active in this epoch. */
    public boolean isActive(String shard, long epoch) {
        return shard(shard).state() == ShardState.ACTIVE && shard(shard).epoch() == epoch;
    }
}

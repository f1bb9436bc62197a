package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeSentinelClient;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link Storm} without cluster mode does in addition:
 *
 * <ul>
 *   <li>Each group has a {@link FakeSentinelClient}, which must be able to write at the end.
 *   <li>The bystander group must never change in the map. It must accept every write, unless the network loses or
 *       delays its messages.
 *   <li>Released groups are adopted again after the storm.
 *   <li>At the end, every replica must replicate directly from its primary, and hold no write that the primary lacks.
 * </ul>
 */
final class GroupRun {
    private static final long WRITE_MICROS = 50_000;
    private static final long OPERATOR_MICROS = 200_000;
    private static final long POLL_MILLIS = 100;

    private final FakeCluster cluster;
    private final List<FakeSentinelClient> clients;
    private final Optional<Shard> bystander;
    private final boolean reliableNetwork;

    GroupRun(FakeCluster cluster, Scenario scenario) {
        this.cluster = cluster;
        this.clients = cluster.map().shards().stream()
                .map(group -> new FakeSentinelClient(cluster, group.id()))
                .toList();
        this.bystander = cluster.map().shard(GroupSetup.BYSTANDER);
        Impairments impairments = scenario.setup().impairments();
        this.reliableNetwork = impairments.loss() == 0
                && impairments.late() == 0
                && scenario.faults().stream().noneMatch(fault -> fault.kind() == FaultKind.MESSAGES_LATE);
    }

    /** Starts the clients and the checks. */
    void begin() {
        cluster.time().every(WRITE_MICROS, WRITE_MICROS, () -> {
            clients.forEach(FakeSentinelClient::write);
            bystander.ifPresent(this::checkUnaffected);
        });
    }

    private void checkUnaffected(Shard before) {
        require(
                cluster.shard(before.id()).equals(before)
                        && !cluster.consensus().state().electedEpochs().containsKey(before.id()),
                () -> "a group that no fault has hit is changed: " + cluster.shard(before.id()));
        require(
                !reliableNetwork || cluster.acceptsWrites(cluster.primaryOf(before.id())),
                () -> "a group that no fault has hit rejects writes");
    }

    /** Starts the operator, once all faults have ended. */
    void onCalm() {
        cluster.time().every(OPERATOR_MICROS, OPERATOR_MICROS, new GroupOperator(cluster)::adoptAll);
    }

    /** Waits until the groups have converged, which is a violation if it takes too long. */
    void awaitConvergence(RecoveryPhase recovery) {
        for (long waited = 0; problem().isPresent(); waited += POLL_MILLIS) {
            require(waited < RecoveryPhase.WRITABLE_MILLIS, () -> problem().orElseThrow());
            recovery.followAdviceAndCheckHealthy();
            cluster.run(POLL_MILLIS);
        }
    }

    private Optional<String> problem() {
        return cluster.redis().nodes().stream()
                .filter(node -> !isSettled(node))
                .map(node -> "a group does not converge: "
                        + new ShardDescriptions(cluster).describe(cluster.shard(node.group())))
                .findFirst()
                .or(() -> clients.stream()
                        .filter(client -> !client.canWrite())
                        .map(client -> "a Sentinel client cannot write: " + client)
                        .findFirst());
    }

    private boolean isSettled(FakeNode node) {
        Shard group = cluster.shard(node.group());
        FakeNode primary = cluster.redis().node(group.primary().id());
        return group.state() == ShardState.ACTIVE
                && group.node(node.id).isPresent()
                && (node == primary || (node.follows(primary) && node.link.up && Write.holds(primary.data, node.data)));
    }
}

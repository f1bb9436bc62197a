package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.addSpare;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static io.slotkeeper.simulation.scenario.ShardFaults.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.scenario.ShardFaults.Agent;
import io.slotkeeper.simulation.scenario.ShardFaults.Host;
import io.slotkeeper.simulation.scenario.ShardFaults.Server;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Combines operator requests with faults of a shard. Whether a request is accepted or refused, the shard must serve all
 * its keys after the faults are over. A safety check that treats an unknown state as safe fails here.
 *
 * <p>The system property {@code slotkeeper.troubles} sets how many combinations are tested.
 */
@Tag("full")
class RequestsDuringFaultsTest {
    private static final int SAMPLE = Integer.getInteger("slotkeeper.troubles", 30);

    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private final FakeAgent primary = cluster.primaryOf(ID);
    private final FakeAgent replica = cluster.replicasOf(ID).get(0);
    private final SlotSet slots = cluster.shard(ID).slots();
    private long keys;

    enum RequestKind {
        NONE_FOR_LONG,
        REMOVE_REPLICA,
        FORGET,
        ADD_REPLICA,
        MOVE,
        RELEASE,
        SWITCHOVER,
        DRAIN
    }

    record Case(ShardFaults shard, RequestKind kind, boolean primaryHealsFirst) {
        /**
         * Returns whether this case is a known limit. The docs on safety, data, resharding and adoption describe each
         * of them.
         */
        boolean isKnownLimit() {
            Host first = shard.primary();
            Host second = shard.replica();
            boolean unfenced = first.server() == Server.HUNG && first.agent() == Agent.STOPPED;
            boolean replicaAbandoned = switch (kind) {
                case NONE_FOR_LONG, REMOVE_REPLICA, FORGET -> second.seemsDown();
                case RELEASE -> first.seemsDown() && second.seemsDown();
                default -> false;
            };
            return unfenced || (replicaAbandoned && !first.server().hasAllKeys());
        }
    }

    static Stream<Case> sample() {
        List<Case> all = new ArrayList<>();
        for (ShardFaults shard : ShardFaults.all()) {
            for (RequestKind kind : RequestKind.values()) {
                all.add(new Case(shard, kind, true));
                all.add(new Case(shard, kind, false));
            }
        }
        all.removeIf(Case::isKnownLimit);
        Collections.shuffle(all, new Random(1));
        return all.stream().limit(SAMPLE);
    }

    static Stream<Case> regressionCases() {
        Host older = new Host(Server.RESTARTED_FROM_BACKUP, Agent.HEALTHY);
        return Stream.of(
                of(older, new Host(Server.HEALTHY, Agent.STOPPED), RequestKind.NONE_FOR_LONG),
                of(older, new Host(Server.RESTARTED, Agent.WRONG_PASSWORD), RequestKind.NONE_FOR_LONG),
                of(
                        new Host(Server.DOWN_AND_EMPTY, Agent.HEALTHY),
                        new Host(Server.HUNG, Agent.HEALTHY),
                        RequestKind.RELEASE));
    }

    private static Case of(Host primary, Host replica, RequestKind kind) {
        return new Case(new ShardFaults(primary, replica, false), kind, true);
    }

    @ParameterizedTest
    @MethodSource({"regressionCases", "sample"})
    void noKeyIsLost(Case given) {
        writeAfterABackup();
        given.shard().inject(cluster, primary, replica);
        run(3000);

        requestOf(given.kind()).ifPresent(cluster::request);
        run(given.kind() == RequestKind.NONE_FOR_LONG ? 60_000 : 2000);
        heal(given.shard(), given.primaryHealsFirst());
        run(4000);
        heal(given.shard(), !given.primaryHealsFirst());
        run(2000);
        chooseTheReplicaIfAsked();

        assertThat(cluster.runUntil(() -> hasMovedWithoutKeys() || servesAllKeys(), 20_000))
                .as(
                        "%s: %s",
                        given, cluster.leader().loop().overview(cluster.now()).text())
                .isTrue();
        assertThat(hasMovedWithoutKeys()).isFalse();
    }

    private void writeAfterABackup() {
        cluster.run(1000);
        for (FakeAgent agent : List.of(primary, replica)) {
            agent.node().disk.save(agent.node());
            agent.node().disk.backUp(agent.node());
        }
        cluster.write(ID, 50);
        cluster.run(2000);
        keys = primary.node().keys();
    }

    private Optional<Request<?>> requestOf(RequestKind kind) {
        return switch (kind) {
            case NONE_FOR_LONG -> Optional.empty();
            case REMOVE_REPLICA -> Optional.of(request(OperationKind.REMOVE_REPLICA, "", replica.name()));
            case FORGET -> Optional.of(request(OperationKind.FORGET_NODE, "", replica.name()));
            case ADD_REPLICA ->
                Optional.of(
                        request(OperationKind.ADD_REPLICA, ID, addSpare(cluster).name()));
            case MOVE -> Optional.of(request(OperationKind.MOVE, "s2"));
            case RELEASE -> Optional.of(new ManagementRequest(ManagementAction.RELEASE, false, Optional.empty()));
            case SWITCHOVER -> Optional.of(new PromotionRequest(ElectionKind.SWITCHOVER, ID, Optional.empty(), 5000));
            case DRAIN -> Optional.of(new MaintenanceRequest.Drain(primary.name(), 5000, false));
        };
    }

    private void heal(ShardFaults shard, boolean ofPrimary) {
        (ofPrimary ? shard.primary() : shard.replica()).heal(cluster, ofPrimary ? primary : replica);
    }

    /**
     * Chooses the replica's data if the status asks for a choice. A primary that has served for long may have writes of
     * its own.
     */
    private void chooseTheReplicaIfAsked() {
        if (cluster.leader()
                .loop()
                .overview(cluster.now())
                .text()
                .contains("may each hold writes that the other lacks")) {
            cluster.request(new PromotionRequest(ElectionKind.FAILOVER, ID, Optional.empty(), 5000));
        }
    }

    private void run(long millis) {
        assertThat(cluster.runUntil(this::hasMovedWithoutKeys, millis))
                .as("slots have left a primary that lacks keys")
                .isFalse();
    }

    /**
     * Returns whether slots have left a primary that lacks keys. A simulated node counts its keys regardless of their
     * slots.
     */
    private boolean hasMovedWithoutKeys() {
        return !cluster.shard(ID).slots().equals(slots)
                && cluster.primaryOf(ID).node().keys() < keys;
    }

    private boolean servesAllKeys() {
        FakeAgent serving = cluster.primaryOf(ID);
        return serving.node().keys() == keys && cluster.acceptsWrites(serving);
    }
}

package io.slotkeeper.bench.cluster;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;

/** A Slotkeeper cluster whose control plane runs in separate JVMs. */
public abstract class SlotkeeperContender implements MeasuredCluster {
    /** The address on which all processes listen. */
    static final String HOST = "127.0.0.1";

    static final Duration HEAL_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SWITCH_TIMEOUT = Duration.ofSeconds(20);

    private final CoordinatorClient client;
    private final List<CoordinatorClient> perCoordinator;
    private final NodeHealth health;

    SlotkeeperContender(BenchPorts ports, BenchSetup layout) {
        this(
                List.of(URI.create("http://" + HOST + ":" + ports.http())),
                new ClusterHealth(
                        IntStream.range(0, layout.nodes())
                                .mapToObj(i -> new HostAndPort(HOST, ports.redis() + i))
                                .toList(),
                        layout.shards()));
    }

    SlotkeeperContender(List<URI> coordinators, NodeHealth health) {
        this.client = new CoordinatorClient(coordinators);
        this.perCoordinator = client.perCoordinator();
        this.health = health;
    }

    /** Returns the client for the REST API. */
    public final CoordinatorClient client() {
        return client;
    }

    @Override
    public final String name() {
        return "slotkeeper";
    }

    @Override
    public final List<HostAndPort> addresses() {
        return health.nodes();
    }

    /**
     * Does not retry. A healthy shard has no reason to refuse, so a refusal is a failure
     * ({@link io.slotkeeper.admin.ProblemException}).
     */
    @Override
    public final int switchOver(int slot) {
        String shard = Json.text(Json.parse(client.get("/v1/slots/" + slot)).path("shard"));
        client.post("/v1/shards/" + shard + "/switchover", "{}", SWITCH_TIMEOUT);
        return 0;
    }

    /**
     * Waits until the nodes and every coordinator report that all shards are healthy and all replicas in sync. If one
     * of three coordinators were still recovering, losing another would break the quorum.
     */
    @Override
    public final void awaitHealthy() {
        awaitHealthy(HEAL_TIMEOUT);
    }

    final void awaitHealthy(Duration timeout) {
        Polls.until(() -> health.findProblem().or(this::findCoordinatorProblem), name(), timeout);
    }

    private Optional<String> findCoordinatorProblem() {
        return perCoordinator.stream()
                .map(SlotkeeperContender::findProblemAt)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> findProblemAt(CoordinatorClient coordinator) {
        try {
            return Health.firstProblem(Json.parse(coordinator.get("/v1/status")))
                    .map(text -> "a coordinator reports: " + text);
        } catch (CommandFailure e) {
            return Optional.of("a coordinator does not answer: " + e.getMessage());
        }
    }
}

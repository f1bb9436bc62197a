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

/** A cluster under Slotkeeper, whose control plane runs in JVMs of its own. */
public abstract class SlotkeeperContender implements MeasuredCluster {
    /** Everything listens here. */
    static final String HOST = "127.0.0.1";

    static final Duration HEAL_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SWITCH_TIMEOUT = Duration.ofSeconds(20);

    private final CoordinatorClient client;
    private final List<CoordinatorClient> each;
    private final ClusterHealth health;

    SlotkeeperContender(BenchPorts ports, BenchSetup layout) {
        this(
                List.of(URI.create("http://" + HOST + ":" + ports.http())),
                IntStream.range(0, layout.nodes())
                        .mapToObj(i -> new HostAndPort(HOST, ports.redis() + i))
                        .toList(),
                layout.shards());
    }

    SlotkeeperContender(List<URI> coordinators, List<HostAndPort> nodes, int shards) {
        this.client = new CoordinatorClient(coordinators);
        this.each = client.each();
        this.health = new ClusterHealth(nodes, shards);
    }

    /** Its REST interface. */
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

    /** A refusal is a failure here ({@link io.slotkeeper.admin.ProblemException}): a healthy shard gives no reason. */
    @Override
    public final int switchOver(int slot) {
        String shard = Json.text(Json.parse(client.get("/v1/slots/" + slot)).path("shard"));
        client.post("/v1/shards/" + shard + "/switchover", "{}", SWITCH_TIMEOUT);
        return 0;
    }

    /**
     * Besides the nodes' own view, every coordinator must know that every replica is in sync and every shard whole: with one of three
     * still on its way back, the loss of the next would leave no majority.
     */
    @Override
    public final void awaitHealthy() {
        awaitHealthy(HEAL_TIMEOUT);
    }

    final void awaitHealthy(Duration patience) {
        Polls.until(() -> health.missing().or(this::missingAtCoordinators), name(), patience);
    }

    private Optional<String> missingAtCoordinators() {
        return each.stream()
                .map(SlotkeeperContender::missingAt)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> missingAt(CoordinatorClient coordinator) {
        try {
            return Health.complaint(Json.parse(coordinator.get("/v1/status")))
                    .map(text -> "a coordinator says: " + text);
        } catch (CommandFailure e) {
            return Optional.of("a coordinator does not answer: " + e.getMessage());
        }
    }
}

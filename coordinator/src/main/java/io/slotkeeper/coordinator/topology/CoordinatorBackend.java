package io.slotkeeper.coordinator.topology;

import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.coordinator.api.CoordinatorOperations;
import io.slotkeeper.coordinator.topology.emulation.SessionBackend;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the requests of one topology port to the leader. Confined to the port's event loop. */
final class CoordinatorBackend implements SessionBackend {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorBackend.class);
    private static final long RETRY_MILLIS = 2000;

    /** Limits the memory of {@link #handshakeRefusals}. */
    private static final int MAX_REFUSED_HOSTS = 10_000;

    private final Vertx vertx;
    private final Supplier<MapStanding> standing;
    private final CoordinatorOperations operations;
    private final Address advertisedAddress;
    private final ConnectedClients clients;
    private final long startedNanos = System.nanoTime();

    /** The nodes whose lookups the leader has not recorded yet. */
    private final Set<NodeId> unrecorded = new HashSet<>();

    /** By host, the number of handshakes that must fail. */
    private final Map<String, Integer> handshakeRefusals = new HashMap<>();

    CoordinatorBackend(
            Vertx vertx,
            CoordinatorOperations operations,
            Supplier<MapStanding> standing,
            Address advertisedAddress,
            ConnectedClients clients) {
        this.standing = standing;
        this.clients = clients;
        this.vertx = vertx;
        this.operations = operations;
        this.advertisedAddress = advertisedAddress;
    }

    @Override
    public Address advertisedAddress() {
        return advertisedAddress;
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Duration uptime() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    @Override
    public int connectedClients() {
        return clients.size();
    }

    @Override
    public MapStanding standing() {
        return standing.get();
    }

    @Override
    public void refuseNextHandshake(String host) {
        if (handshakeRefusals.size() < MAX_REFUSED_HOSTS) {
            handshakeRefusals.merge(host, 1, Integer::sum);
        }
    }

    @Override
    public boolean takeHandshakeRefusal(String host) {
        if (standing().outdated().isEmpty()) {
            handshakeRefusals.clear();
        }
        boolean due = handshakeRefusals.containsKey(host);
        handshakeRefusals.computeIfPresent(host, (same, count) -> count > 1 ? count - 1 : null);
        return due;
    }

    /** Reports the lookup in the background, because clients must find their primary even without a leader. */
    @Override
    public void onSentinelLookup(Node primary) {
        if (unrecorded.add(primary.id())) {
            report(primary.id());
        }
    }

    /** Retries until the leader has recorded the lookup, because the client may never ask again. */
    private void report(NodeId node) {
        if (operations.state().sentinelTargets().contains(node)
                || !operations.state().nodes().containsKey(node)) {
            unrecorded.remove(node);
            return;
        }
        operations.submit(new MaintenanceRequest.SentinelLookup(node)).onComplete(answer -> {
            if (answer.result() instanceof MaintenanceResult.Done) {
                unrecorded.remove(node);
            } else {
                LOG.debug("The leader has not recorded the Sentinel lookup of node {}: {}", node, answer);
                vertx.setTimer(RETRY_MILLIS, timer -> report(node));
            }
        });
    }

    @Override
    public Future<PromotionResult> switchOver(Caller caller, String shard) {
        return caller.submit(
                operations,
                new PromotionRequest(
                        ElectionKind.SWITCHOVER, shard, Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS));
    }
}

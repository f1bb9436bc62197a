package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.bus.access.Grant;
import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.request.PromotionResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A coordinator without passwords that records the Sentinel lookups and answers switchovers at once. */
public final class FakeBackend implements SessionBackend, ClientSession.Authenticator {
    final List<String> lookups = new ArrayList<>();
    PromotionResult switchover =
            new PromotionResult.Promoted(8, Samples.s1().replicas().get(0), 1, 1, "");

    /** Returns the topology that tests use by default. */
    public static TopologyView topology() {
        return Clusters.standard();
    }

    @Override
    public Address advertisedAddress() {
        return Clusters.SELF;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochSecond(1_790_000_000, 555_219_000);
    }

    @Override
    public int connectedClients() {
        return 1;
    }

    @Override
    public Duration uptime() {
        return Duration.ofSeconds(7);
    }

    @Override
    public MapStanding standing() {
        return MapStanding.SERVED;
    }

    @Override
    public void refuseNextHandshake(String host) {
        throw new AssertionError("no shard is outdated");
    }

    @Override
    public boolean takeHandshakeRefusal(String host) {
        return false;
    }

    @Override
    public void onSentinelLookup(Node primary) {
        lookups.add(primary.agent());
    }

    @Override
    public Future<PromotionResult> switchOver(Caller caller, String shard) {
        return Future.succeededFuture(switchover);
    }

    @Override
    public boolean isPasswordRequired() {
        return false;
    }

    @Override
    public boolean accepts(String password) {
        return true;
    }

    @Override
    public Caller caller(Optional<String> password) {
        return new Caller(Grant.ALL, "a test");
    }
}

package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.request.PromotionResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;

/** What a {@link ClientSession} needs from its coordinator besides the topology. Called on the port's event loop. */
public interface SessionBackend {
    /** Returns the address under which the other coordinators list this one. */
    Address advertisedAddress();

    /** Returns the wall-clock time. */
    Instant now();

    /** Returns how long the port has been open. */
    Duration uptime();

    /** Returns the number of open connections to the port. */
    int connectedClients();

    /** Returns which parts of the map may be served. */
    MapStanding standing();

    /** Makes the next handshake from a host fail, so that its client moves to another coordinator. */
    void refuseNextHandshake(String host);

    /** Returns whether a handshake from this host must fail. True once for each {@link #refuseNextHandshake}. */
    boolean takeHandshakeRefusal(String host);

    /** Called when a reply directs a Sentinel client to a primary. */
    void onSentinelLookup(Node primary);

    /** Runs a switchover of a shard. The future completes on the caller's event loop. */
    Future<PromotionResult> switchOver(Caller caller, String shard);
}

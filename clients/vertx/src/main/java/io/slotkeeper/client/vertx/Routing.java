package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Group;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.WriteConfirmer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.util.Optional;

/**
 * What the requests of one client share.
 *
 * @param group the group to which all requests go; empty in a cluster
 */
record Routing(
        VertxInternal vertx,
        SlotMapSubscription slots,
        RetryPolicy policy,
        NodeClients nodes,
        ReplicaReads replicaReads,
        Optional<Group> group) {
    /** Returns whether a request is a write that must be confirmed. {@code EXEC} alone writes nothing. */
    boolean mustConfirm(Request request) {
        return policy.confirmTimeout().isPresent()
                && !Requests.needsAConnection(request)
                && policy.mustConfirm(Requests.nameOf(request));
    }

    /** Creates the connections that all confirmed writes share; empty if writes are not confirmed. */
    Optional<SharedConnections> confirmingConnections(RedisOptions options) {
        return WriteConfirmer.of(slots, policy)
                .map(confirmer -> new ConfirmingConnection.Settings(
                        confirmer, vertx.createEventLoopContext(), options.getMaxWaitingHandlers()))
                .map(settings -> new SharedConnections(Optional.of(settings)));
    }
}

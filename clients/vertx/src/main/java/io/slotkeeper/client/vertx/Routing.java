package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Group;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.WriteConfirmer;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.RedisReplicas;
import io.vertx.redis.client.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the requests of one client share.
 *
 * @param useReplicas the policy for reads from replicas, with the same meaning as in Vert.x's own client
 * @param zone the zone whose nodes are preferred for reads; empty for no preference
 * @param group the group to which all requests go; empty in a cluster
 * @param confirming the connections that all confirmed writes share; empty if writes are not confirmed
 */
record Routing(
        VertxInternal vertx,
        SlotMapSubscription slots,
        RetryPolicy policy,
        NodeClients nodes,
        RedisReplicas useReplicas,
        String zone,
        Optional<Group> group,
        Optional<SharedConnections> confirming) {
    static Routing create(
            Vertx vertx,
            SlotMapSubscription slots,
            RedisOptions options,
            RetryPolicy policy,
            String zone,
            Optional<Group> group) {
        VertxInternal internal = (VertxInternal) vertx;
        return new Routing(
                internal,
                slots,
                policy,
                new NodeClients(vertx, slots, options, group.isPresent()),
                group.isPresent() ? RedisReplicas.NEVER : options.getUseReplicas(),
                zone,
                group,
                WriteConfirmer.of(slots, policy)
                        .map(confirmer -> new SharedConnections(Optional.of(new ConfirmingConnection.Settings(
                                confirmer, internal.createEventLoopContext(), options.getMaxWaitingHandlers())))));
    }

    /** Returns whether a request is a write that must be confirmed. {@code EXEC} alone writes nothing. */
    boolean mustConfirm(Request request) {
        return policy.confirmTimeout().isPresent()
                && !Requests.needsAConnection(request)
                && policy.mustConfirm(Requests.nameOf(request));
    }

    /** Returns the connections for a single request. Confirmed writes share theirs, unless they may block. */
    SharedConnections connectionsFor(Request request) {
        boolean confirmed = mustConfirm(request);
        return confirmed && !confirming.orElseThrow().mayBlock(Requests.nameOf(request))
                ? confirming.orElseThrow()
                : ownConnections(confirmed);
    }

    SharedConnections connectionsFor(List<Request> batch) {
        return ownConnections(batch.stream().anyMatch(this::mustConfirm));
    }

    SharedConnections ownConnections(boolean confirmed) {
        return confirmed ? confirming.orElseThrow().separate() : new SharedConnections(Optional.empty());
    }

    /** Returns the replicas to try before the primary, best first. Replicas that are down are left out. */
    Deque<Node> replicasBeforePrimary(Shard shard) {
        List<Node> candidates = new ArrayList<>(shard.liveReplicas());
        if (useReplicas == RedisReplicas.SHARE) {
            shard.primary().ifPresent(candidates::add);
        }
        Collections.shuffle(candidates);
        Predicate<Node> isPrimary = node -> shard.primary().filter(node::equals).isPresent();
        if (!zone.isEmpty()) {
            candidates.sort(Comparator.comparing((Node node) -> !node.zone().equals(zone))
                    .thenComparing(isPrimary::test));
        }
        return candidates.stream().takeWhile(isPrimary.negate()).collect(Collectors.toCollection(ArrayDeque::new));
    }
}

package io.slotkeeper.client.vertx;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sharded Pub/Sub subscription ({@code SSUBSCRIBE}) that survives slot migrations and failovers. A plain subscription
 * ends when its slot is migrated or its node dies.
 *
 * <pre>{@code
 * ShardedSubscription.follow(redis, "news", message -> System.out.println(message))
 *         .onFailure(Throwable::printStackTrace);
 * }</pre>
 *
 * <p>Messages that are published between two subscriptions are lost, as always with Redis Pub/Sub. The subscription
 * lasts until it or its client is closed. It also ends, with a warning in the log, if a node rejects its renewal with a
 * permanent error.
 */
public final class ShardedSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(ShardedSubscription.class);
    private static final long RETRY_DELAY_MILLIS = 50;
    private static final String MOVED = "MOVED ";

    private final Routing client;
    private final Set<ShardedSubscription> open;
    private final String channel;
    private final int slot;
    private final Handler<Response> listener;
    private final ContextInternal context;
    private final Promise<ShardedSubscription> started;
    private final Consumer<SlotMap> mapListener;
    private final long deadline;

    /**
     * The node at which the subscription is active or being attempted. This field and those below are accessed only on
     * the context.
     */
    private Optional<Target> target = Optional.empty();

    private SlotMap lastMap;
    private boolean redirected;
    private boolean closed;

    /** A node, and a client that only this subscription uses. */
    private record Target(String address, Redis redis) {}

    private ShardedSubscription(FollowingRedis redis, String channel, Handler<Response> listener) {
        this.client = redis.routing();
        this.open = redis.subscriptions();
        this.channel = channel;
        this.slot = KeySlot.of(channel);
        this.listener = listener;
        this.context = client.vertx().getOrCreateContext();
        this.started = context.promise();
        this.lastMap = client.slots().map();
        this.mapListener = map -> context.runOnContext(none -> follow(map));
        this.deadline = System.nanoTime() + client.policy().retryTimeout().toNanos();
    }

    /**
     * Subscribes to a shard channel.
     *
     * @param client the client whose slot map, options and retry policy are used
     * @param channel the name of the shard channel
     * @param listener receives the payload of each message, on the caller's context
     * @return a future that completes when the subscription is active; it fails if a node rejects the subscription with
     *     a permanent error, or if no node accepts it within the retry timeout of the client's retry policy
     */
    public static Future<ShardedSubscription> follow(
            FollowingRedis client, String channel, Handler<Response> listener) {
        ShardedSubscription subscription = new ShardedSubscription(client, channel, listener);
        client.subscriptions().add(subscription);
        client.routing().slots().addListener(subscription.mapListener);
        subscription.context.runOnContext(none -> subscription.subscribe());
        return subscription.started.future();
    }

    /** Ends the subscription and closes its connection, asynchronously. May be called from any thread. */
    public void close() {
        context.runOnContext(none -> end(new IllegalStateException("the subscription was closed")));
    }

    private void end(Throwable reason) {
        closed = true;
        client.slots().removeListener(mapListener);
        open.remove(this);
        disconnect();
        started.tryFail(reason);
    }

    private void disconnect() {
        target.ifPresent(former -> former.redis().close());
        target = Optional.empty();
    }

    /**
     * Resubscribes if the current node has lost the slot or has failed. A node that has become a replica can stay in
     * use, because its primary forwards the messages.
     */
    private void follow(SlotMap map) {
        boolean lost = map.primariesLostSince(lastMap).stream().anyMatch(this::isCurrentNode);
        lastMap = map;
        boolean served = target.isEmpty()
                || map.shardOf(slot)
                        .filter(shard -> shard.liveReplicas().stream().anyMatch(this::isCurrentNode)
                                || shard.servingPrimary().stream().anyMatch(this::isCurrentNode))
                        .isPresent();
        if ((lost || !served) && !closed) {
            subscribeLater(map);
        }
    }

    private boolean isCurrentNode(Node node) {
        return target.filter(current -> current.address().equals(node.address()))
                .isPresent();
    }

    private void subscribe() {
        SlotMap map = client.slots().map();
        Optional<Shard> shard = map.shardOf(slot);
        if (closed || target.isPresent()) {
            return;
        }
        if (client.slots().live() && shard.filter(Shard::failingOver).isPresent()) {
            subscribeLater(map);
        } else {
            redirected = false;
            subscribe(shard.flatMap(Shard::primary).map(Node::address).orElseGet(client.nodes()::seedAddress));
        }
    }

    private void subscribe(String address) {
        Target current = new Target(address, client.nodes().create(address));
        target = Optional.of(current);
        // The connection calls back on an event loop, which may not be the caller's context.
        Handler<Throwable> failed = failure -> context.execute(failure, reason -> lost(current, reason));
        current.redis()
                .connect()
                .compose(connection -> {
                    connection.handler(reply -> context.execute(reply, received -> onReply(current, received)));
                    connection.exceptionHandler(failed);
                    connection.endHandler(
                            none -> failed.handle(new IllegalStateException("the connection was closed")));
                    return connection.send(Request.cmd(Command.SSUBSCRIBE).arg(channel));
                })
                .onFailure(failed);
    }

    private void onReply(Target current, Response reply) {
        if (!target.equals(Optional.of(current))) {
            return;
        }
        if (reply.type() == ResponseType.ERROR) {
            onError(current, reply.toString());
            return;
        }
        switch (reply.get(0).toString()) {
            case "smessage" -> listener.handle(reply.get(2));
            case "ssubscribe" -> started.tryComplete(this);
            case "sunsubscribe" -> lost(current, new IllegalStateException("the slot has left the node"));
            default -> LOG.debug("Ignored an unexpected reply on channel {}: {}", channel, reply);
        }
    }

    private void onError(Target current, String text) {
        if (text.startsWith(MOVED) && !redirected) {
            redirected = true;
            disconnect();
            subscribe(client.slots().map().targetOf(text.substring(text.lastIndexOf(' ') + 1)));
        } else if (text.startsWith(MOVED) || ErrorReply.isTransient(text)) {
            lost(current, new IllegalStateException(text));
        } else {
            if (started.future().succeeded()) {
                LOG.warn(
                        "The subscription to {} has ended because {} rejected it ({}).",
                        channel,
                        current.address(),
                        text);
            }
            end(new IllegalStateException(current.address() + " rejected the subscription: " + text));
        }
    }

    private void lost(Target current, Throwable reason) {
        if (!target.equals(Optional.of(current))) {
            return;
        }
        if (!started.future().isComplete() && System.nanoTime() > deadline) {
            end(reason);
        } else {
            LOG.debug("Resubscribing to {}: {}", channel, reason.toString());
            subscribeLater(client.slots().map());
        }
    }

    /** Resubscribes when the next map arrives, or after a short delay. */
    private void subscribeLater(SlotMap known) {
        disconnect();
        CompletableFuture<Void> _ = client.slots()
                .after(known, RETRY_DELAY_MILLIS)
                .thenRun(() -> context.runOnContext(none -> subscribe()));
    }
}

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code SSUBSCRIBE} that follows its slot: Redis ends the subscription when the slot moves, and nobody renews it when the node dies.
 * What is published while the slot has no node is lost, as always with Redis.
 */
public final class ShardedSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(ShardedSubscription.class);
    private static final long PAUSE_MILLIS = 50;
    private static final String MOVED = "MOVED ";

    private final FollowingRedis client;
    private final String channel;
    private final int slot;
    private final Handler<Response> listener;
    private final ContextInternal context;
    private final Promise<ShardedSubscription> begun;
    private final Consumer<SlotMap> following;
    private final long deadline;

    /** Where it is subscribed, or tries to; all below is used on the context only. */
    private Optional<Place> place = Optional.empty();

    private SlotMap followed;
    private boolean redirected;
    private boolean closed;

    /** A node, with a client that only this subscription uses. */
    private record Place(String address, Redis redis) {}

    private ShardedSubscription(FollowingRedis client, String channel, Handler<Response> listener) {
        this.client = client;
        this.channel = channel;
        this.slot = KeySlot.of(channel);
        this.listener = listener;
        this.context = client.vertx().getOrCreateContext();
        this.begun = context.promise();
        this.followed = client.slots().map();
        this.following = map -> context.runOnContext(none -> follow(map));
        this.deadline = System.nanoTime() + client.policy().patience().toNanos();
    }

    /**
     * Subscribes to a shard channel.
     *
     * @param listener gets what is published, on the context of the caller
     * @return done when the subscription has begun; fails if no node takes it within the patience of the client
     */
    public static Future<ShardedSubscription> follow(
            FollowingRedis client, String channel, Handler<Response> listener) {
        ShardedSubscription subscription = new ShardedSubscription(client, channel, listener);
        client.subscriptions().add(subscription);
        client.slots().addListener(subscription.following);
        subscription.context.runOnContext(none -> subscription.subscribe());
        return subscription.begun.future();
    }

    /** Ends it. */
    public void close() {
        context.runOnContext(none -> end(new IllegalStateException("the subscription was closed")));
    }

    private void end(Throwable reason) {
        closed = true;
        client.slots().removeListener(following);
        client.subscriptions().remove(this);
        leave();
        begun.tryFail(reason);
    }

    private void leave() {
        place.ifPresent(former -> former.redis().close());
        place = Optional.empty();
    }

    /** Leaves a node that has given up the slot, or was given up itself. A replica is told by its primary, and may stay. */
    private void follow(SlotMap map) {
        boolean lost = map.primariesLostSince(followed).stream().anyMatch(this::isHere);
        followed = map;
        boolean served = place.isEmpty()
                || map.shardOf(slot)
                        .filter(shard -> !shard.failingOver()
                                || shard.replicas().stream().anyMatch(this::isHere))
                        .filter(shard -> shard.nodes().anyMatch(this::isHere))
                        .isPresent();
        if ((lost || !served) && !closed) {
            later(map);
        }
    }

    private boolean isHere(Node node) {
        return place.filter(here -> here.address().equals(node.address())).isPresent();
    }

    private void subscribe() {
        SlotMap map = client.slots().map();
        Optional<Shard> shard = map.shardOf(slot);
        if (closed || place.isPresent()) {
            return;
        }
        if (client.slots().live() && shard.filter(Shard::failingOver).isPresent()) {
            later(map);
        } else {
            redirected = false;
            subscribe(shard.flatMap(Shard::primary).map(Node::address).orElseGet(client.nodes()::first));
        }
    }

    private void subscribe(String address) {
        Place here = new Place(address, client.nodes().create(address));
        place = Optional.of(here);
        // A connection calls back on an event loop, which the caller's context need not be.
        Handler<Throwable> failed = failure -> context.execute(failure, reason -> lost(here, reason));
        here.redis()
                .connect()
                .compose(connection -> {
                    connection.handler(reply -> context.execute(reply, heard -> hear(here, heard)));
                    connection.exceptionHandler(failed);
                    connection.endHandler(none -> failed.handle(new IllegalStateException("the connection has ended")));
                    return connection.send(Request.cmd(Command.SSUBSCRIBE).arg(channel));
                })
                .onFailure(failed);
    }

    private void hear(Place here, Response reply) {
        if (!place.equals(Optional.of(here))) {
            return;
        }
        if (reply.type() == ResponseType.ERROR) {
            refused(here, reply.toString());
            return;
        }
        switch (reply.get(0).toString()) {
            case "smessage" -> listener.handle(reply.get(2));
            case "ssubscribe" -> begun.tryComplete(this);
            case "sunsubscribe" -> lost(here, new IllegalStateException("the slot has left the node"));
            default -> LOG.debug("not understood on {}: {}", channel, reply);
        }
    }

    private void refused(Place here, String text) {
        if (text.startsWith(MOVED) && !redirected) {
            redirected = true;
            leave();
            subscribe(client.slots().map().targetOf(text.substring(text.lastIndexOf(' ') + 1)));
        } else if (text.startsWith(MOVED) || ErrorReply.isPassing(text)) {
            lost(here, new IllegalStateException(text));
        } else {
            if (begun.future().succeeded()) {
                LOG.warn("The subscription to {} ends: {} refuses it ({}).", channel, here.address(), text);
            }
            end(new IllegalStateException(here.address() + " refuses the subscription: " + text));
        }
    }

    private void lost(Place here, Throwable reason) {
        if (!place.equals(Optional.of(here))) {
            return;
        }
        if (!begun.future().isComplete() && System.nanoTime() > deadline) {
            end(reason);
        } else {
            LOG.debug("{} is subscribed to anew: {}", channel, reason.toString());
            later(client.slots().map());
        }
    }

    /** With the next map, or in a moment. */
    private void later(SlotMap known) {
        leave();
        CompletableFuture<Void> unused = client.slots()
                .after(known)
                .completeOnTimeout(known, PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                .thenRun(() -> context.runOnContext(none -> subscribe()));
    }
}

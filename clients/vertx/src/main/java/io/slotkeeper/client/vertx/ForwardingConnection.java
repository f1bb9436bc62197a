package io.slotkeeper.client.vertx;

import io.vertx.core.Handler;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Response;

/** A connection that leaves the stream of incoming messages to another one. */
abstract class ForwardingConnection implements RedisConnection {
    private final RedisConnection delegate;

    ForwardingConnection(RedisConnection delegate) {
        this.delegate = delegate;
    }

    final RedisConnection delegate() {
        return delegate;
    }

    @Override
    public final RedisConnection exceptionHandler(Handler<Throwable> handler) {
        delegate.exceptionHandler(handler);
        return this;
    }

    @Override
    public final RedisConnection handler(Handler<Response> handler) {
        delegate.handler(handler);
        return this;
    }

    @Override
    public final RedisConnection endHandler(Handler<Void> handler) {
        delegate.endHandler(handler);
        return this;
    }

    @Override
    public final RedisConnection pause() {
        delegate.pause();
        return this;
    }

    @Override
    public final RedisConnection resume() {
        delegate.resume();
        return this;
    }

    @Override
    public final RedisConnection fetch(long amount) {
        delegate.fetch(amount);
        return this;
    }

    @Override
    public final boolean pendingQueueFull() {
        return delegate.pendingQueueFull();
    }
}

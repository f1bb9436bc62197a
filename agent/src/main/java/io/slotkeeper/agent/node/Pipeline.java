package io.slotkeeper.agent.node;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Sends any number of commands on one connection, in order. The client library refuses those beyond a number of unanswered ones and takes later ones
 * again, which would leave the node within a transaction for ever. So they wait here. All on the agent's event loop.
 */
final class Pipeline {
    /** Unanswered commands that the library has to allow for. */
    static final int CAPACITY = 16_384;

    /** Half of that: a batch ends with its first error, while its other answers are still to come. */
    private static final int WINDOW = CAPACITY / 2;

    private final RedisConnection connection;
    private final Deque<Waiting> backlog = new ArrayDeque<>();
    private int unanswered;
    private boolean draining;

    private record Waiting(Request request, Handler<AsyncResult<Response>> then) {}

    Pipeline(RedisConnection connection) {
        this.connection = connection;
    }

    /** Whether so many commands can be sent at once. */
    boolean hasRoomFor(int commands) {
        return backlog.isEmpty() && unanswered + commands <= WINDOW;
    }

    void send(Request request, Handler<AsyncResult<Response>> then) {
        if (hasRoomFor(1)) {
            write(request, then);
        } else {
            backlog.add(new Waiting(request, then));
        }
    }

    /** In one write; there has to be room. */
    Future<List<Response>> batch(List<Request> requests) {
        unanswered += requests.size();
        return connection.batch(requests).andThen(ended -> answered(requests.size()));
    }

    private void write(Request request, Handler<AsyncResult<Response>> then) {
        unanswered++;
        connection.send(request).onComplete(answer -> {
            answered(1);
            then.handle(answer);
        });
    }

    /** A connection that has ended answers at once: no recursion then. */
    private void answered(int commands) {
        unanswered -= commands;
        if (draining) {
            return;
        }
        draining = true;
        while (!backlog.isEmpty() && unanswered < WINDOW) {
            Waiting next = backlog.remove();
            write(next.request, next.then);
        }
        draining = false;
    }
}

package io.slotkeeper.client.vertx;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Requests of one slot, sent until they have an answer: asks replicas first if reads may go there, follows redirections, waits for the next map while the primary is away or refuses,
 * and sends again what may be sent again. Runs on the context of the caller.
 */
final class Attempts<T> {
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 100;
    /** Vert.x makes an error reply of a connection that ends, though no node has answered. */
    private static final String CLOSED = "CONNECTION_CLOSED";
    /** More redirections than a move needs: nodes disagree for a moment. */
    private static final int MANY_REDIRECTIONS = 3;

    private final FollowingRedis client;
    private final int slot;
    private final List<Request> requests;
    private final Function<RedisConnection, Future<T>> operation;
    private final ContextInternal context;
    private final Promise<T> answer;
    private final long begun = System.nanoTime();
    private long pause = FIRST_PAUSE_MILLIS;
    private int redirections;
    private Deque<Node> replicas = new ArrayDeque<>();

    Attempts(FollowingRedis client, int slot, List<Request> requests, Function<RedisConnection, Future<T>> operation) {
        this.client = client;
        this.slot = slot;
        this.requests = requests;
        this.operation = operation;
        this.context = client.vertx().getOrCreateContext();
        this.answer = context.promise();
    }

    Future<T> start() {
        Future<Void> asked = client.ask();
        if (asked.isComplete()) {
            begin();
        } else {
            asked.onComplete(done -> context.runOnContext(none -> begin()));
        }
        return answer.future();
    }

    private void begin() {
        if (client.replicaReads().areWanted() && requests.stream().allMatch(Requests::isReadOnly)) {
            replicas = client.slots()
                    .map()
                    .shardOf(slot)
                    .map(client.replicaReads()::beforePrimary)
                    .orElse(replicas);
        }
        attempt();
    }

    private void attempt() {
        SlotMap map = client.slots().map();
        if (!client.slots().live()) {
            // Nobody says who serves the slot now: Vert.x finds out.
            send(map, client.nodes().finding(), Optional.empty());
            return;
        }
        if (!replicas.isEmpty()) {
            send(map, client.nodes().at(replicas.remove().address()), Optional.of(Command.READONLY));
            return;
        }
        Optional<Shard> shard = map.shardOf(slot);
        Optional<Node> primary = shard.filter(owner -> !owner.failingOver()).flatMap(Shard::primary);
        if (primary.isPresent()) {
            send(map, client.nodes().at(primary.get().address()), Optional.empty());
        } else {
            expectFailover();
            later(map, new IllegalStateException("slot " + slot + " has no primary"));
        }
    }

    /** @param first what the node must hear before */
    private void send(SlotMap map, Redis node, Optional<Command> first) {
        node.connect().onComplete(connected -> {
            if (connected.failed()) {
                expectFailover();
                later(map, connected.cause());
                return;
            }
            RedisConnection connection = connected.result();
            // Its answer is not waited for: if the node refuses it, it refuses the rest as well.
            first.map(Request::cmd).ifPresent(connection::send);
            operation.apply(connection).onComplete(done -> {
                // Back to the pool of the node's client, which notices by itself when it is broken.
                connection.close();
                if (done.succeeded()) {
                    answer.tryComplete(done.result());
                } else {
                    failed(map, done.cause());
                }
            });
        });
    }

    private void failed(SlotMap map, Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        boolean answered = cause instanceof Response && !text.equals(CLOSED);
        boolean redirected = answered && (text.startsWith("MOVED ") || text.startsWith("ASK "));
        if (answered && !redirected && !ErrorReply.isPassing(text)) {
            answer.tryFail(cause);
        } else if ((!answered || requests.size() > 1) && !mayRunTwice()) {
            // Of a batch, some may have run before the others were refused.
            answer.tryFail(new OutcomeUnknownException(
                    "no answer to " + requests.get(0).command() + " (" + text + "): it may have run, or not", cause));
        } else if (redirected && ++redirections <= MANY_REDIRECTIONS) {
            String address = client.slots().map().targetOf(text.substring(text.lastIndexOf(' ') + 1));
            send(
                    map,
                    client.nodes().at(address),
                    text.startsWith("ASK ") ? Optional.of(Command.ASKING) : Optional.empty());
        } else {
            if (!answered) {
                expectFailover();
            }
            later(map, cause);
        }
    }

    private boolean mayRunTwice() {
        return requests.stream()
                .allMatch(
                        request -> Requests.mayRunTwice(request, client.policy().resend()));
    }

    /** The node is away. The map that replaces it ends the next wait, and attempts until then only take time from it. */
    private void expectFailover() {
        if (client.slots().live()) {
            pause = Math.max(pause, LONGEST_PAUSE_MILLIS / 2);
        }
    }

    private void later(SlotMap known, Throwable cause) {
        if (!replicas.isEmpty()) {
            attempt();
            return;
        }
        if (System.nanoTime() - begun >= client.policy().patience().toNanos()) {
            answer.tryFail(cause);
            return;
        }
        if (pause == LONGEST_PAUSE_MILLIS) {
            client.slots().doubt();
        }
        CompletableFuture<Void> unused = client.slots()
                .after(known)
                .completeOnTimeout(known, pause, TimeUnit.MILLISECONDS)
                .thenRun(() -> context.runOnContext(none -> attempt()));
        pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
    }
}

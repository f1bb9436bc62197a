package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Group;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisReplicas;
import io.vertx.redis.client.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends one request, or a batch for one slot, with retries. Runs on the caller's context.
 *
 * <p>Reads try the replicas first if the options allow it. The class follows redirections, waits for the next map while
 * the primary is unavailable or returns a transient error, and retries as the policy allows.
 *
 * <p>A request without a slot goes to any primary that is not down, until a redirection reveals its slot. In a group,
 * every request goes to the group's primary.
 */
final class RetryingRequest<T> {
    private static final long INITIAL_BACKOFF_MILLIS = 10;
    private static final long MAX_BACKOFF_MILLIS = 100;
    /**
     * A slot migration needs fewer redirections than this. More mean that the nodes briefly disagree, so the request
     * waits instead.
     */
    private static final int MAX_REDIRECTIONS = 3;

    private final Routing client;
    private final SharedConnections connections;
    private final List<Request> requests;
    private final Function<RedisConnection, Future<T>> operation;
    private final ContextInternal context;
    private final Promise<T> result;

    /** Whether the request is the part of a command for all shards that is meant for the owner of the slot. */
    private final boolean forOneShard;

    private OptionalInt slot;

    /**
     * The retry timeout starts at the first failure, because a blocking command may have waited for any time before
     * that.
     */
    private OptionalLong failingSince = OptionalLong.empty();

    private long backoffMillis = INITIAL_BACKOFF_MILLIS;
    private int redirections;
    private Deque<Node> replicas = new ArrayDeque<>();

    RetryingRequest(
            Routing client,
            SharedConnections connections,
            OptionalInt slot,
            List<Request> requests,
            Function<RedisConnection, Future<T>> operation) {
        this.client = client;
        this.connections = connections;
        this.slot = slot;
        this.forOneShard = slot.isPresent()
                && requests.size() == 1
                && Requests.keysOf(requests.get(0)).isEmpty();
        this.requests = requests;
        this.operation = operation;
        this.context = client.vertx().getOrCreateContext();
        this.result = context.promise();
    }

    Future<T> start() {
        if (slot.isPresent()
                && client.useReplicas() != RedisReplicas.NEVER
                && requests.stream().allMatch(Requests::isReadOnly)) {
            replicas = client.slots()
                    .map()
                    .shardOf(slot.getAsInt())
                    .map(client::replicasBeforePrimary)
                    .orElse(replicas);
        }
        attempt();
        return result.future();
    }

    private void attempt() {
        SlotMap map = client.slots().map();
        if (client.group().isPresent()) {
            attemptInGroup(map, client.group().get());
            return;
        }
        if (!client.slots().live() && !forOneShard && !needsKnownNode(map)) {
            // No map is being pushed, so let Vert.x discover the slot's owner. It would send a part that is meant for
            // one shard to all of them.
            send(map, "", client.nodes()::discoveryClient, Optional.empty());
            return;
        }
        if (!replicas.isEmpty()) {
            send(map, replicas.remove().address(), Optional.of(Command.READONLY));
            return;
        }
        Optional<Shard> shard = slot.isPresent() ? map.shardOf(slot.getAsInt()) : anyShard(map);
        Optional<Node> primary = shard.flatMap(Shard::servingPrimary);
        if (primary.isPresent()) {
            send(map, primary.get().address(), Optional.empty());
        } else {
            expectFailover();
            String owner = slot.isPresent() ? "slot " + slot.getAsInt() : "the cluster";
            String missing = map.version() == 0 ? ", because no coordinator has sent a slot map" : "";
            retryLater(map, new IllegalStateException(owner + " has no primary" + missing));
        }
    }

    private void attemptInGroup(SlotMap map, Group group) {
        Optional<Node> primary = group.servingPrimary(map);
        if (primary.isPresent()) {
            send(map, primary.get().address(), Optional.empty());
        } else {
            expectFailover();
            retryLater(map, new IllegalStateException(group.problem(map)));
        }
    }

    /** A write can be confirmed only on the map's primary. Reads on the same connections must keep their order. */
    private boolean needsKnownNode(SlotMap map) {
        return connections.confirmsWrites()
                && (map.version() > 0 || requests.stream().anyMatch(client::mustConfirm));
    }

    /** Returns a random shard. A shard whose primary is unavailable is chosen only if there is no other. */
    private static Optional<Shard> anyShard(SlotMap map) {
        List<Shard> shards = new ArrayList<>(map.shards());
        Collections.shuffle(shards);
        return shards.stream()
                .filter(shard -> !shard.changing())
                .filter(shard ->
                        shard.primary().filter(node -> !shard.isDown(node)).isPresent())
                .findFirst()
                .or(() -> shards.stream().findFirst());
    }

    private void send(SlotMap map, String address, Optional<Command> prefix) {
        send(map, address, () -> client.nodes().clientFor(address), prefix);
    }

    /**
     * Connects to a node and sends the requests.
     *
     * @param prefix a command to send before the requests, such as {@code ASKING} or {@code READONLY}
     */
    private void send(SlotMap map, String address, Supplier<Redis> node, Optional<Command> prefix) {
        try {
            // On a connection that all threads share, another command could get between ASKING and this one.
            SharedConnections usable =
                    prefix.isPresent() && connections.confirmsWrites() ? connections.separate() : connections;
            SharedConnections.Lease lease = usable.acquire(node.get(), address);
            lease.connection()
                    .onSuccess(connection -> send(map, lease, connection, prefix))
                    .onFailure(cause -> {
                        lease.release();
                        expectFailover();
                        retryLater(map, cause);
                    });
        } catch (IllegalStateException | IllegalArgumentException closedOrNoAddress) {
            result.tryFail(closedOrNoAddress);
        }
    }

    private void send(
            SlotMap map, SharedConnections.Lease lease, RedisConnection connection, Optional<Command> prefix) {
        // Do not wait for this reply: if the node rejects the command, it rejects the following ones too.
        prefix.map(Request::cmd).ifPresent(connection::send);

        operation
                .apply(connection)
                .recover(cause -> awaitClose(connection, cause))
                .onComplete(done -> {
                    lease.release();
                    if (done.succeeded()) {
                        result.tryComplete(done.result());
                    } else {
                        onFailure(map, done.cause());
                    }
                });
    }

    /**
     * If the node is about to close the connection, waits until it has. Otherwise the pool would hand the connection to
     * the next command, whose outcome would be unknown.
     */
    private Future<T> awaitClose(RedisConnection connection, Throwable cause) {
        return FailedAttempt.of(cause).endsConnection()
                ? connection.send(Request.cmd(Command.PING)).transform(ended -> Future.failedFuture(cause))
                : Future.failedFuture(cause);
    }

    private void onFailure(SlotMap map, Throwable cause) {
        if (cause instanceof ConfirmingConnection.NotSentException) {
            retryLater(map, cause);
            return;
        } else if (cause instanceof OutcomeUnknownException) {
            result.tryFail(cause);
            return;
        }
        FailedAttempt failure = FailedAttempt.of(cause);
        if (failure.endsConnection()) {
            // The command was blocked on that node until now, so earlier failures no longer count.
            failingSince = OptionalLong.empty();
            redirections = 0;
        }
        // ASK applies to one command, and other keys of a batch may still be on the source node. So a batch waits until
        // the slot has been migrated.
        Optional<String> redirection =
                failure.redirection().filter(text -> requests.size() == 1 || !text.startsWith("ASK "));
        if (failure.isFinal()) {
            result.tryFail(cause);
        } else if (!mayRetry(failure)) {
            result.tryFail(new OutcomeUnknownException(
                    "no reply to " + requests.get(0).command() + " (" + cause.getMessage()
                            + "): the command may or may not have run",
                    cause));
        } else if (redirection.isPresent() && ++redirections <= MAX_REDIRECTIONS) {
            followRedirection(map, redirection.get());
        } else {
            if (failure.broken()) {
                expectFailover();
            }
            retryLater(map, cause);
        }
    }

    private void followRedirection(SlotMap map, String redirection) {
        if (slot.isEmpty()) {
            slot = FailedAttempt.slotOf(redirection);
        }
        String address = client.slots().map().targetOf(redirection.substring(redirection.lastIndexOf(' ') + 1));
        send(map, address, redirection.startsWith("ASK ") ? Optional.of(Command.ASKING) : Optional.empty());
    }

    /**
     * Returns whether all requests may be sent again. In a batch, some requests may have run before the others were
     * rejected. If one of those was a write, the batch's reads would return different results in a retry.
     */
    private boolean mayRetry(FailedAttempt failure) {
        return IntStream.range(0, requests.size())
                .filter(i -> !failure.wasRejected(i))
                .mapToObj(requests::get)
                .allMatch(request -> (failure.broken() || Requests.isReadOnly(request))
                        && !client.mustConfirm(request)
                        && Requests.mayRunTwice(request, client.policy().resend()));
    }

    /**
     * Raises the backoff because the node is unavailable. The map with its successor ends the wait anyway, and earlier
     * attempts would only delay the reaction to that map.
     */
    private void expectFailover() {
        if (client.slots().live()) {
            backoffMillis = Math.max(backoffMillis, MAX_BACKOFF_MILLIS / 2);
        }
    }

    private void retryLater(SlotMap known, Throwable cause) {
        if (!replicas.isEmpty()) {
            attempt();
            return;
        }
        failingSince = OptionalLong.of(failingSince.orElseGet(System::nanoTime));
        if (System.nanoTime() - failingSince.getAsLong()
                >= client.policy().retryTimeout().toNanos()) {
            result.tryFail(cause);
            return;
        }
        if (backoffMillis == MAX_BACKOFF_MILLIS) {
            client.slots().doubt();
        }
        CompletableFuture<Void> _ =
                client.slots().after(known, backoffMillis).thenRun(() -> context.runOnContext(none -> attempt()));
        backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
    }
}

package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.KeyLister.Holding;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.SlotOrder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run through the slots of an order, by {@code MIGRATE}, whose keys must be of one slot. Two batches are on their way at a time, so that the node
 * finds the next one when it has ended one; it serves its clients in between. A big key goes alone, with all the time that it needs: the node is blocked
 * meanwhile, so it is excused from answering. All on the agent's event loop.
 */
final class KeyMover {
    private static final Logger LOG = LoggerFactory.getLogger(KeyMover.class);

    /** Long before a blocked node would be taken for a hung one. */
    private static final long TIMEOUT_MILLIS = 400;

    private static final long LEAST_BIG_KEY_MILLIS = 2_000;

    /** Serializing, sending, restoring and replicating together are faster than this. */
    private static final long BYTES_PER_MILLI = 5_000;

    private static final int BATCHES_AT_ONCE = 2;

    private final NodeCommands node;
    private final NodeWatch watch;
    private final MigrateCommand command;
    private final SlotOrder.MoveKeys order;
    private final BatchSize batchSize;
    private final Permit permit;
    private final Set<Buffer> leftovers;

    private final KeyLister lister;
    private final Deque<Found> found = new ArrayDeque<>();
    private final Promise<String> end = Promise.promise();
    private long startNanos;
    private int batches;
    private boolean bigOnItsWay;
    private boolean listing;
    private boolean probing;
    private boolean targetHasAnswered;
    private String problem = "";
    private long answeredNanos = System.nanoTime();
    /** Keys that were sent away. */
    private long sent;

    /** Of these, the ones that have arrived. */
    private long moved;

    private long movedBytes;

    private long longestMicros;

    /** Keys of one slot that are to be moved; or moved again. */
    private record Found(List<WeighedKey> keys, boolean again) {
        List<Buffer> names() {
            return keys.stream().map(WeighedKey::key).toList();
        }

        long bytes() {
            return keys.stream().mapToLong(WeighedKey::bytes).sum();
        }
    }

    /**
     * The node, and what is known of it from one order to the next.
     *
     * @param watch is told when the node will be silent for long
     * @param leftovers keys of batches that were interrupted: the target may hold copies of them. The node still holds them itself, so it has sent no
     *     client to the target for them, and its own are the ones that count
     */
    record Source(NodeCommands node, NodeWatch watch, BatchSize batchSize, Set<Buffer> leftovers) {}

    KeyMover(Source source, MigrateCommand command, SlotOrder.MoveKeys order, Permit permit, List<Holding> slots) {
        this.node = source.node();
        this.watch = source.watch();
        this.batchSize = source.batchSize();
        this.leftovers = source.leftovers();
        this.command = command;
        this.order = order;
        this.permit = permit;
        this.lister = new KeyLister(node, slots, BatchSize.MOST_KEYS);
    }

    /** Completes with what went wrong, empty when nothing did. Fails when the node is lost. */
    Future<String> run() {
        startNanos = System.nanoTime();
        goOn();
        return end.future();
    }

    private void goOn() {
        while (!isOver() && mayFollow()) {
            if (found.getFirst().again() && !targetHasAnswered) {
                probe(found.getFirst().keys().get(0));
            } else {
                send(nextBatch());
            }
        }
        // Behind the last of the keys that are known: the node answers when they have gone.
        if (!isOver() && found.isEmpty() && !listing && lister.hasNext()) {
            list();
        }
        if (batches == 0 && !listing && !probing) {
            end.tryComplete(problem);
        }
    }

    private boolean isOver() {
        // A slow node gets on too.
        boolean late =
                sent > 0 && System.nanoTime() - startNanos >= order.limits().maxMillis() * 1_000_000;
        boolean enough = order.limits().maxKeys() > 0 && sent >= order.limits().maxKeys();
        return late
                || enough
                || permit.refusal().isPresent()
                || !problem.isEmpty()
                || end.future().isComplete();
    }

    private boolean mayFollow() {
        if (found.isEmpty() || bigOnItsWay || probing) {
            return false;
        }
        return batches < (isBig(found.getFirst().keys().get(0)) ? 1 : BATCHES_AT_ONCE);
    }

    /** Whatever the leader expects: it has had only the first keys of each slot weighed. */
    private boolean isBig(WeighedKey key) {
        long ordered = order.limits().bigKeyBytes();
        return key.bytes() > TIMEOUT_MILLIS * BYTES_PER_MILLI || (ordered > 0 && key.bytes() > ordered);
    }

    private void list() {
        listing = true;
        lister.next()
                .compose(slots -> Future.all(slots.stream().map(this::weigh).toList()))
                .onComplete(
                        weighed -> {
                            listing = false;
                            goOn();
                        },
                        end::tryFail);
    }

    private Future<?> weigh(List<NodeReply> names) {
        return WeighedKey.weigh(node, names, leftovers).onSuccess(this::add);
    }

    /**
     * Offers a copy, which replaces nothing. A target that is still silent would read a {@code REPLACE} later, when clients may have deleted the key
     * here and written it there.
     */
    private void probe(WeighedKey key) {
        probing = true;
        migrate(key, millis -> command.copyOf(List.of(key.key()), millis)).onComplete(this::probed, end::tryFail);
    }

    private void probed(NodeReply reply) {
        probing = false;
        if (MigrateCommand.isFromTarget(reply)) {
            targetHasAnswered = true;
        } else if (reply.isError()) {
            problem = problem.isEmpty() ? command.problem(reply) : problem;
        } else {
            // The key has gone. Those that were found with it are listed again, by the next order at the latest.
            found.removeFirst();
        }
        goOn();
    }

    private void send(Found batch) {
        batches++;
        long begun = System.nanoTime();
        Future<NodeReply> answer =
                migrate(batch.keys().get(0), millis -> command.of(batch.names(), batch.again(), millis));
        answer.onComplete(
                reply -> {
                    batches--;
                    account(batch, reply, begun);
                    answeredNanos = System.nanoTime();
                    goOn();
                },
                end::tryFail);
    }

    private Future<NodeReply> migrate(WeighedKey first, LongFunction<Request> withinMillis) {
        return isBig(first) ? migrateBig(first, withinMillis) : node.run(withinMillis.apply(TIMEOUT_MILLIS));
    }

    private Future<NodeReply> migrateBig(WeighedKey key, LongFunction<Request> withinMillis) {
        long millis = LEAST_BIG_KEY_MILLIS + key.bytes() / BYTES_PER_MILLI;
        LOG.info("Moving a key of {} bytes blocks the node for up to {} ms", key.bytes(), millis);
        bigOnItsWay = true;
        watch.excuse(millis);
        return node.run(withinMillis.apply(millis)).andThen(ended -> {
            bigOnItsWay = false;
            watch.expectAnswers();
        });
    }

    private Found nextBatch() {
        long room = BatchSize.MOST_KEYS;
        if (order.limits().maxKeys() > 0) {
            room = Math.min(room, order.limits().maxKeys() - sent);
        }
        Found next = found.removeFirst();
        int split = fitting(next.keys(), room);
        if (split < next.keys().size()) {
            found.addFirst(new Found(next.keys().subList(split, next.keys().size()), next.again()));
            next = new Found(next.keys().subList(0, split), next.again());
        }
        sent += next.keys().size();
        return next;
    }

    private int fitting(List<WeighedKey> keys, long room) {
        long bytes = keys.get(0).bytes();
        int count = 1;
        while (count < Math.min(room, keys.size()) && bytes + keys.get(count).bytes() <= batchSize.bytes()) {
            bytes += keys.get(count).bytes();
            count++;
        }
        return count;
    }

    private void account(Found batch, NodeReply reply, long begunNanos) {
        String why = command.problem(reply);
        if (!why.isEmpty()) {
            if (MigrateCommand.isInterruption(reply)) {
                leftovers.addAll(batch.names());
            }
            problem = problem.isEmpty() ? why : problem;
            return;
        }
        batch.names().forEach(leftovers::remove);
        long bytes = batch.bytes();
        moved += batch.keys().size();
        movedBytes += bytes;
        // A batch that was sent behind another one began when that one ended.
        long micros = (System.nanoTime() - Math.max(begunNanos, answeredNanos)) / 1000;
        longestMicros = Math.max(longestMicros, micros);
        if (!isBig(batch.keys().get(0))) {
            batchSize.took(bytes, micros, order.limits().maxBlockMillis() * 1000);
        }
    }

    private void add(List<WeighedKey> some) {
        some.stream()
                .filter(this::isBig)
                .forEach(big -> found.addLast(new Found(List.of(big), leftovers.contains(big.key()))));
        Map<Boolean, List<WeighedKey>> parts = some.stream()
                .filter(one -> !isBig(one))
                .collect(Collectors.partitioningBy(one -> leftovers.contains(one.key())));
        parts.forEach((again, keys) -> {
            if (!keys.isEmpty()) {
                found.addLast(new Found(keys, again));
            }
        });
    }

    MoveFigures figures(long left) {
        return new MoveFigures(moved, movedBytes, left, longestMicros);
    }
}

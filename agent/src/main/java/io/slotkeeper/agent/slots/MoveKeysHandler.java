package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.MigrationTarget;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.KeyLister.SlotKeyCount;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves keys out of the node until none is left or the command's time or key limit is reached. When no key is left, it
 * waits until a replica has received the deletions. Otherwise a promoted replica could hold old values of keys that
 * clients have since changed on the target.
 */
public final class MoveKeysHandler {
    private final NodeCommands node;
    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch watch;
    private final BatchSize batchSize = new BatchSize();
    private final BatchRollback rollback;

    /**
     * @param watch is notified before the node is blocked for a long time
     */
    public MoveKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, NodeWatch watch) {
        this.vertx = vertx;
        this.options = options;
        this.watch = watch;
        this.rollback = new BatchRollback(vertx, node);
        this.node = node;
    }

    public Future<Outcome> handle(SlotCommand.MoveKeys command, Validity validity) {
        return node.run(SlotRequests.count(command.slots()))
                .map(counts -> new KeyMover(command, validity, SlotKeyCount.of(command.slots(), counts)))
                .compose(
                        mover -> mover.run()
                                .compose(problem -> problem.isEmpty()
                                        ? countRemaining(command.slots(), mover)
                                        : mover.fail(problem)),
                        Outcome::fromFailure);
    }

    private Future<Outcome> countRemaining(SlotSet slots, KeyMover mover) {
        return node.run(SlotRequests.count(slots)).compose(replies -> {
            Optional<String> error = NodeReply.firstError(replies);
            if (error.isPresent()) {
                return mover.fail("the remaining keys cannot be counted: " + error.get());
            }
            long left = replies.stream().mapToLong(NodeReply::number).sum();
            return (left > 0 ? Future.succeededFuture(Outcome.DONE) : confirmEmpty(slots))
                    .map(outcome -> outcome.withStats(mover.stats(left)));
        });
    }

    private Future<Outcome> confirmEmpty(SlotSet slots) {
        // Keys of failed batches may never be reported as moved: they may have expired, or arrived before the
        // interruption.
        rollback.forget(slots);
        return OtherDatabases.count(watch, slots).compose(others -> {
            if (others.keys() > 0) {
                String reason = "slots " + others.slots().abbreviated()
                        + " have keys in databases other than 0, which only a manual MIGRATE can move to the target";
                return Future.succeededFuture(Outcome.failed(MoveProblem.OTHER_DATABASES.message(reason)));
            }
            return ReplicaConfirmation.await(node, InfoReply::hasReplicas)
                    .map(confirmed -> confirmed
                            ? Outcome.DONE
                            : Outcome.failed(
                                    "no replica of the source has acknowledged the removal of the moved keys within "
                                            + ReplicaConfirmation.TIMEOUT_MILLIS + " ms"));
        });
    }

    /**
     * Moves the keys of one command's slots with {@code MIGRATE}, one batch at a time. It never sends {@code REPLACE}: a
     * call that timed out may still reach the target after clients have written the key there. {@link BatchRollback} undoes
     * a failed batch.
     *
     * <p>A key that already exists on the target is sent alone, so that the gate's verdict applies to exactly that key. A
     * big key is also sent alone, with a timeout that matches its size. The node is blocked meanwhile, so the agent
     * tolerates its unresponsiveness for that long. Runs on the agent's event loop.
     */
    private final class KeyMover {
        private static final Logger LOG = LoggerFactory.getLogger(KeyMover.class);

        /** The {@code MIGRATE} timeout. It is well below the time after which a blocked node counts as hung. */
        private static final long TIMEOUT_MILLIS = 400;

        private static final long MIN_BIG_KEY_TIMEOUT_MILLIS = 2_000;

        /** A lower bound for the combined speed of serializing, sending, restoring and replicating a value. */
        private static final long BYTES_PER_MILLI = 5_000;
        /** The size that is assumed for a value that cannot be measured. */
        private static final long UNKNOWN_BYTES = 4096;

        /**
         * The sample size for keys that have timed out; the server's default is five elements. A key with more elements than this
         * always counts as big.
         */
        private static final int THOROUGH_SAMPLES = 100_000;

        private final MigrateCommand migrateCommand;
        private final SlotCommand.MoveKeys command;
        private final Validity validity;
        private final MigrationTarget target;

        private final KeyLister lister;
        private final Deque<KeyBatch> pending = new ArrayDeque<>();
        private final long startNanos = System.nanoTime();
        private String failureReason = "";
        /** The number of keys that were sent. */
        private long sent;

        /** The number of sent keys that the target has acknowledged. */
        private long moved;

        private long movedBytes;

        private long longestMicros;

        /**
         * Keys of one slot that are waiting to be moved.
         *
         * @param onTarget whether the target already had a key of that name
         */
        private record KeyBatch(List<SizedKey> keys, boolean onTarget) {
            List<Buffer> names() {
                return keys.stream().map(SizedKey::key).toList();
            }

            long bytes() {
                return keys.stream().mapToLong(SizedKey::bytes).sum();
            }
        }

        KeyMover(SlotCommand.MoveKeys command, Validity validity, List<SlotKeyCount> slots) {
            this.migrateCommand = new MigrateCommand(command.target(), options.credentials());
            this.command = command;
            this.validity = validity;
            this.lister = new KeyLister(node, slots, BatchSize.MAX_KEYS);
            this.target = new MigrationTarget(vertx, options, node, command.target());
        }

        /**
         * Completes with the error message, or with an empty string on success. Fails if the connection to the node is
         * lost.
         */
        Future<String> run() {
            return migrateCommand
                    .resolveTarget(vertx)
                    .compose(resolved -> Retry.until(this::step))
                    .recover(failure -> Outcome.fromFailure(failure).map(Outcome::text))
                    .onComplete(ended -> target.close());
        }

        /** Runs one step. Returns a value when the run has ended. */
        private Future<Optional<String>> step() {
            if (!failureReason.isEmpty()) {
                return Future.succeededFuture(Optional.of(failureReason));
            }
            return rollback.run(command.slots(), target).compose(clean -> {
                if (shouldStop() || (pending.isEmpty() && !lister.hasNext())) {
                    return Future.succeededFuture(Optional.of(""));
                }
                return (pending.isEmpty() ? list() : send(nextBatch())).map(Optional.<String>empty());
            });
        }

        private boolean shouldStop() {
            // At least one batch is always sent, so that a slow node makes progress too.
            boolean late = sent > 0
                    && System.nanoTime() - startNanos >= command.limits().maxMillis() * 1_000_000;
            boolean enough =
                    command.limits().maxKeys() > 0 && sent >= command.limits().maxKeys();
            return late || enough || validity.refusal().isPresent();
        }

        /**
         * Returns whether a key must be sent alone. This can be true even if the leader expects no big keys, because its
         * scan measured only the first keys of each slot.
         */
        private boolean isBig(SizedKey key) {
            long bigKeyThreshold = command.limits().bigKeyBytes();
            return key.bytes() > TIMEOUT_MILLIS * BYTES_PER_MILLI
                    || (bigKeyThreshold > 0 && key.bytes() > bigKeyThreshold);
        }

        private Future<Void> list() {
            return lister.next().compose(slots -> {
                List<Buffer> names = slots.stream()
                        .flatMap(List::stream)
                        .map(name -> Buffer.buffer(name.bytes()))
                        .toList();
                Future<Set<Buffer>> onTarget = target.existing(names).map(Set::copyOf);
                return Future.all(slots.stream()
                                .map(slot -> measureKeys(slot, onTarget))
                                .toList())
                        .mapEmpty();
            });
        }

        private Future<?> measureKeys(List<NodeReply> names, Future<Set<Buffer>> onTarget) {
            return measure(names).compose(keys -> onTarget.onSuccess(existing -> add(keys, existing)));
        }

        private Future<Void> send(KeyBatch batch) {
            long startedAt = System.nanoTime();
            SizedKey first = batch.keys().get(0);
            Future<NodeReply> response = isBig(first) ? migrateBig(batch, first) : migrate(batch, TIMEOUT_MILLIS);
            return response.compose(reply -> {
                if (reply.isError()) {
                    return onErrorReply(batch, reply);
                }
                recordSuccess(batch, startedAt);
                return Future.succeededFuture();
            });
        }

        private Future<NodeReply> migrate(KeyBatch batch, long millis) {
            List<RedisRequest> requests = new ArrayList<>(List.of(migrateCommand.request(batch.names(), millis)));
            if (!batch.onTarget()) {
                requests.addAll(BatchRollback.pauseIfKeysRemain(batch.names()));
            }
            return node.run(requests).map(replies -> replies.get(0)).onFailure(lost -> recordFailure(batch, true));
        }

        private Future<NodeReply> migrateBig(KeyBatch batch, SizedKey key) {
            long millis = MIN_BIG_KEY_TIMEOUT_MILLIS + key.bytes() / BYTES_PER_MILLI;
            LOG.info("Moving a key of {} bytes blocks the node for up to {} ms", key.bytes(), millis);
            watch.allowSilence(millis);
            return migrate(batch, millis).andThen(ended -> watch.endAllowedSilence());
        }

        private Future<Void> onErrorReply(KeyBatch batch, NodeReply reply) {
            if (MigrateCommand.isStaleCopy(reply)) {
                // The next step deletes the copy, and the key is listed again.
                rollback.markPossiblyStale(batch.names());
                return Future.succeededFuture();
            }
            failureReason = migrateCommand.describeError(reply);
            boolean interrupted = MigrateCommand.isInterruption(reply);
            recordFailure(batch, interrupted);
            if (batch.onTarget()) {
                return Future.succeededFuture();
            }
            // A target may refuse keys for minutes. Wait, so that clients can write before the next attempt pauses them
            // again.
            return rollback.runPaused(command.slots(), target)
                    .transform(ended -> interrupted
                            ? Future.<Void>succeededFuture()
                            : vertx.timer(2 * BatchRollback.PAUSE_MILLIS).<Void>mapEmpty());
        }

        private void recordFailure(KeyBatch batch, boolean interrupted) {
            if (interrupted) {
                rollback.markInterrupted(batch.names());
            }
            if (!batch.onTarget()) {
                rollback.markPossiblyStale(batch.names());
            }
        }

        private KeyBatch nextBatch() {
            long keyBudget = BatchSize.MAX_KEYS;
            if (command.limits().maxKeys() > 0) {
                keyBudget = Math.min(keyBudget, command.limits().maxKeys() - sent);
            }
            KeyBatch next = pending.removeFirst();
            int split = countFitting(next.keys(), keyBudget);
            if (split < next.keys().size()) {
                pending.addFirst(
                        new KeyBatch(next.keys().subList(split, next.keys().size()), next.onTarget()));
                next = new KeyBatch(next.keys().subList(0, split), next.onTarget());
            }
            sent += next.keys().size();
            return next;
        }

        private int countFitting(List<SizedKey> keys, long keyBudget) {
            long bytes = keys.get(0).bytes();
            int count = 1;
            while (count < Math.min(keyBudget, keys.size())
                    && bytes + keys.get(count).bytes() <= batchSize.bytes()) {
                bytes += keys.get(count).bytes();
                count++;
            }
            return count;
        }

        private void recordSuccess(KeyBatch batch, long batchStartNanos) {
            rollback.markMoved(batch.names());
            long bytes = batch.bytes();
            moved += batch.keys().size();
            movedBytes += bytes;
            long micros = (System.nanoTime() - batchStartNanos) / 1000;
            longestMicros = Math.max(longestMicros, micros);
            if (!isBig(batch.keys().get(0))) {
                batchSize.recordBatch(bytes, micros, command.limits().maxBlockMillis() * 1000);
            }
        }

        private void add(List<SizedKey> keys, Set<Buffer> onTarget) {
            List<SizedKey> together = new ArrayList<>();
            for (SizedKey key : keys) {
                boolean exists = onTarget.contains(key.key());
                if (exists && rollback.isUnconfirmed(key.key())) {
                    // Without a gate, a failed call can arrive after its rollback.
                    rollback.markPossiblyStale(List.of(key.key()));
                    exists = false;
                }
                if (exists || isBig(key)) {
                    pending.addLast(new KeyBatch(List.of(key), exists));
                } else {
                    together.add(key);
                }
            }
            if (!together.isEmpty()) {
                pending.addLast(new KeyBatch(together, false));
            }
        }

        Map<String, Long> stats(long left) {
            return new MoveStats(moved, movedBytes, left, longestMicros).toMap();
        }

        Future<Outcome> fail(String problem) {
            return Future.succeededFuture(Outcome.failed(problem).withStats(stats(1)));
        }

        /** A key and its memory usage. */
        private record SizedKey(Buffer key, long bytes) {}

        /** Measures the keys with {@code MEMORY USAGE}. No script is used, because the ACL user may not be allowed to run one, and a big key must not be missed. */
        private Future<List<SizedKey>> measure(List<NodeReply> names) {
            List<Buffer> keys =
                    names.stream().map(name -> Buffer.buffer(name.bytes())).toList();
            // ASKING is needed because keys are also moved out of a node that only imports their slot.
            return node.run(keys.stream()
                            .flatMap(key -> Stream.of(RedisRequest.ASKING, usage(key)))
                            .toList())
                    .map(replies -> IntStream.range(0, keys.size())
                            .mapToObj(i -> sized(keys.get(i), replies.get(2 * i + 1)))
                            .toList());
        }

        /** A key that has timed out may hide a few huge elements among many small ones. */
        private RedisRequest usage(Buffer key) {
            return rollback.hasTimedOut(key)
                    ? RedisRequest.memoryUsage(key.getBytes(), THOROUGH_SAMPLES)
                    : RedisRequest.memoryUsage(key.getBytes());
        }

        private static SizedKey sized(Buffer key, NodeReply usage) {
            return new SizedKey(key, usage.isAbsent() ? key.length() + UNKNOWN_BYTES : usage.number());
        }
    }
}

package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.KeyLister.SlotKeyCount;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Measures the memory usage of the keys in some slots, in small steps so that the node serves its clients in between. A
 * Lua script adds up the sizes on the node. If the agent's ACL user may not run scripts, the keys are measured one by
 * one.
 */
public final class ScanSlotsHandler {
    /** The end of a script that returns the total size of its {@code keys} and the size of the largest. */
    private static final String SUM_SIZES = "local sum, most = 0, 0 "
            + "for i = 1, #keys do "
            + "local bytes = redis.call('MEMORY', 'USAGE', keys[i]) "
            + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
            + "end "
            + "return {sum, most}";

    private static final String MEASURE_KEYS_SCRIPT = "local keys = KEYS " + SUM_SIZES;
    private static final String MEASURE_SLOT_SCRIPT =
            "local keys = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], ARGV[2]) " + SUM_SIZES;

    /** Small slots are measured together up to this many keys, which takes the node about half a millisecond. */
    private static final int SMALL_STEP_KEYS = 64;

    /**
     * After this time a scan switches to full chunks, because the leader is waiting for the result and will time out.
     */
    private static final long SMALL_STEPS_NANOS = 500_000_000;

    /** The maximum number of keys that one script call measures. */
    private static final int CHUNK_KEYS = 500;
    /**
     * Limits the keys that are measured in each slot. {@code GETKEYSINSLOT} has no cursor, and this many names make a
     * reply of a few megabytes.
     */
    private static final int MAX_KEYS_PER_SLOT = 20_000;

    private static final int MAX_NAME_BYTES = 4 << 20;
    private static final int SAMPLE_KEYS = 32;

    /**
     * A scan is aborted this long after its deadline. It must not fail earlier, because the leader requests fewer slots
     * only after a timeout.
     */
    private static final long OVERDUE_NANOS = 500_000_000;

    private final NodeCommands node;
    private boolean scriptsAllowed = true;

    public ScanSlotsHandler(NodeCommands node) {
        this.node = node;
    }

    /** A chunk of the keys of one slot. */
    private record KeyChunk(int slot, List<byte[]> keys) {}

    public Future<Outcome> handle(SlotCommand.ScanSlots command, Validity validity) {
        // A replica serves its primary's keys only after READONLY.
        return node.run(RedisRequest.of("READONLY"))
                .compose(allowed -> node.run(SlotRequests.count(command.slots())))
                .compose(counts -> Retry.until(new Scan(command, validity, counts)::step));
    }

    /** One scan of some slots. */
    private final class Scan {
        private final Validity validity;
        private final long bigKeyBytes;
        private final long startNanos = System.nanoTime();

        /** Slots that the script measures entirely on the node, without sending key names to the agent. */
        private final Deque<SlotKeyCount> smallSlots = new ArrayDeque<>();
        /** Slots whose keys must be listed. They are listed one at a time, because each may have many keys. */
        private final Deque<SlotKeyCount> slotsToList = new ArrayDeque<>();

        private final Deque<KeyChunk> listed = new ArrayDeque<>();
        private final List<SlotRange> bigKeySlots = new ArrayList<>();
        private long keys;
        private long bytes;
        private long biggest;

        Scan(SlotCommand.ScanSlots command, Validity validity, List<NodeReply> counts) {
            this.validity = validity;
            bigKeyBytes = command.bigKeyBytes();
            int[] slots = command.slots().stream().toArray();
            for (int i = 0; i < slots.length; i++) {
                SlotKeyCount counted = new SlotKeyCount(slots[i], counts.get(i).number());
                keys += counted.keys();
                (scriptsAllowed && counted.keys() <= CHUNK_KEYS ? smallSlots : slotsToList).add(counted);
            }
        }

        /** Runs one step. Returns the outcome when the scan has ended. */
        Future<Optional<Outcome>> step() {
            if (validity.remainingNanos(0) < -OVERDUE_NANOS) {
                return Future.succeededFuture(
                        Optional.of(Outcome.failed("the key sizes could not be measured before the deadline")));
            }
            if (!listed.isEmpty()) {
                return measureKeys(listed.remove());
            }
            if (!smallSlots.isEmpty()) {
                return measureSlots();
            }
            if (!slotsToList.isEmpty()) {
                return list(slotsToList.remove().slot());
            }
            ScanStats stats = new ScanStats(keys, bytes, SlotSet.of(bigKeySlots), biggest);
            return Future.succeededFuture(Optional.of(Outcome.DONE.withStats(stats.toMap())));
        }

        private Future<Optional<Outcome>> send(List<RedisRequest> requests, Consumer<List<NodeReply>> callback) {
            return node.run(requests).map(replies -> {
                callback.accept(replies);
                return Optional.empty();
            });
        }

        private Future<Optional<Outcome>> measureSlots() {
            int max = System.nanoTime() - startNanos < SMALL_STEPS_NANOS ? SMALL_STEP_KEYS : CHUNK_KEYS;
            List<SlotKeyCount> batch = new ArrayList<>();
            for (long sum = 0;
                    !smallSlots.isEmpty() && sum <= max;
                    sum += batch.getLast().keys()) {
                batch.add(smallSlots.remove());
            }
            return send(batch.stream().map(slot -> script(slot)).toList(), replies -> {
                for (int i = 0; i < batch.size(); i++) {
                    if (!tryAdd(batch.get(i).slot(), replies.get(i))) {
                        slotsToList.add(batch.get(i));
                    }
                }
            });
        }

        /** Samples a few names first to estimate their length, so that the full listing fits into the agent's memory. */
        private Future<Optional<Outcome>> list(int slot) {
            return node.run(SlotRequests.listKeys(slot, SAMPLE_KEYS).truncateReplyAfter(MAX_NAME_BYTES))
                    .compose(sample -> {
                        int longest = sample.elements().stream()
                                .mapToInt(name -> name.bytes().length)
                                .reduce(1, Math::max);
                        int max = Math.min(MAX_KEYS_PER_SLOT, 1 + MAX_NAME_BYTES / longest);
                        return send(
                                List.of(SlotRequests.listKeys(slot, max).truncateReplyAfter(MAX_NAME_BYTES)),
                                replies -> replies.get(0).elements().stream()
                                        .map(NodeReply::bytes)
                                        .gather(Gatherers.windowFixed(CHUNK_KEYS))
                                        .forEach(names -> listed.add(new KeyChunk(slot, names))));
                    });
        }

        private Future<Optional<Outcome>> measureKeys(KeyChunk chunk) {
            if (!scriptsAllowed) {
                return send(
                        chunk.keys().stream().map(RedisRequest::memoryUsage).toList(),
                        replies -> replies.forEach(reply -> add(chunk.slot(), reply.number(), reply.number())));
            }
            return send(List.of(script(chunk)), replies -> {
                if (!tryAdd(chunk.slot(), replies.get(0))) {
                    scriptsAllowed = false;
                    listed.addFirst(chunk);
                }
            });
        }

        /** Adds the result of a script, and returns whether it has run. */
        private boolean tryAdd(int slot, NodeReply sums) {
            if (!sums.isError()) {
                add(slot, sums.element(0).number(), sums.element(1).number());
            }
            return !sums.isError();
        }

        private void add(int slot, long sum, long max) {
            bytes += sum;
            biggest = Math.max(biggest, max);
            if (max > bigKeyBytes) {
                bigKeySlots.add(SlotRange.of(slot));
            }
        }
    }

    private static RedisRequest script(SlotKeyCount counted) {
        return RedisRequest.of("EVAL", MEASURE_SLOT_SCRIPT, "0")
                .arg(counted.slot())
                .arg(MAX_KEYS_PER_SLOT);
    }

    private static RedisRequest script(KeyChunk chunk) {
        RedisRequest request =
                RedisRequest.of("EVAL", MEASURE_KEYS_SCRIPT).arg(chunk.keys().size());
        chunk.keys().forEach(request::arg);
        return request;
    }
}

package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures the memory usage of the keys in some slots, in small steps so that the node serves its clients in between. A
 * Lua script adds up the sizes on the node. If the agent's ACL user may not run scripts, the keys are measured one by
 * one.
 */
public final class ScanSlotsHandler {
    /** Returns the total size of the given keys and the size of the largest. */
    private static final String MEASURE_KEYS_SCRIPT = "local sum, most = 0, 0 "
            + "for i = 1, #KEYS do "
            + "local bytes = redis.call('MEMORY', 'USAGE', KEYS[i]) "
            + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
            + "end "
            + "return {sum, most}";

    /** Returns the same two values for all keys of a slot. */
    private static final String MEASURE_SLOT_SCRIPT =
            "local keys, sum, most = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], ARGV[2]), 0, 0 "
                    + "for i = 1, #keys do "
                    + "local bytes = redis.call('MEMORY', 'USAGE', keys[i]) "
                    + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
                    + "end "
                    + "return {sum, most}";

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

    /** A slot and its number of keys. */
    private record CountedSlot(int slot, long keys) {}

    /** A chunk of the keys of one slot. */
    private record KeyChunk(int slot, List<byte[]> keys) {}

    public Future<Outcome> handle(SlotCommand.ScanSlots command, Validity validity) {
        // A replica serves its primary's keys only after READONLY.
        return node.run(RedisRequest.of("READONLY"))
                .compose(allowed -> node.run(SlotRequests.count(command.slots())))
                .compose(counts -> new Scan(command, validity, counts).run());
    }

    /**
     * One scan of some slots. The steps are chained by callbacks instead of nested futures, because there may be very
     * many.
     */
    private final class Scan {
        private final Validity validity;
        private final long bigKeyBytes;
        private final long startNanos = System.nanoTime();
        private final Promise<Outcome> result = Promise.promise();
        /** Slots that the script measures entirely on the node, without sending key names to the agent. */
        private final Deque<CountedSlot> smallSlots = new ArrayDeque<>();
        /** Slots whose keys must be listed. They are listed one at a time, because each may have many keys. */
        private final Deque<CountedSlot> slotsToList = new ArrayDeque<>();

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
                CountedSlot counted = new CountedSlot(slots[i], counts.get(i).number());
                keys += counted.keys();
                (scriptsAllowed && counted.keys() <= CHUNK_KEYS ? smallSlots : slotsToList).add(counted);
            }
        }

        Future<Outcome> run() {
            nextStep();
            return result.future();
        }

        private void nextStep() {
            if (validity.remainingNanos(0) < -OVERDUE_NANOS) {
                result.complete(Outcome.failed("the key sizes could not be measured before the deadline"));
            } else if (!listed.isEmpty()) {
                measureKeys();
            } else if (!smallSlots.isEmpty()) {
                measureSlots();
            } else if (!slotsToList.isEmpty()) {
                sample(slotsToList.remove());
            } else {
                result.complete(
                        Outcome.DONE.withStats(new ScanStats(keys, bytes, SlotSet.of(bigKeySlots), biggest).toMap()));
            }
        }

        private void send(List<RedisRequest> requests, Consumer<List<NodeReply>> callback) {
            node.run(requests)
                    .onSuccess(replies -> {
                        callback.accept(replies);
                        nextStep();
                    })
                    .onFailure(result::tryFail);
        }

        private void measureSlots() {
            int max = System.nanoTime() - startNanos < SMALL_STEPS_NANOS ? SMALL_STEP_KEYS : CHUNK_KEYS;
            List<CountedSlot> batch = new ArrayList<>();
            for (long sum = 0;
                    !smallSlots.isEmpty() && sum <= max;
                    sum += batch.getLast().keys()) {
                batch.add(smallSlots.remove());
            }
            send(batch.stream().map(slot -> script(slot)).toList(), replies -> {
                for (int i = 0; i < batch.size(); i++) {
                    NodeReply sums = replies.get(i);
                    if (sums.isError()) {
                        slotsToList.add(batch.get(i));
                    } else {
                        add(
                                batch.get(i).slot(),
                                sums.element(0).number(),
                                sums.element(1).number());
                    }
                }
            });
        }

        /**
         * Samples a few names first to estimate their length, so that the full listing fits into the agent's memory.
         */
        private void sample(CountedSlot slot) {
            node.run(SlotRequests.listKeys(slot.slot(), SAMPLE_KEYS).truncateReplyAfter(MAX_NAME_BYTES))
                    .onSuccess(reply -> {
                        int longest = reply.elements().stream()
                                .mapToInt(name -> name.bytes().length)
                                .reduce(1, Math::max);
                        list(slot, Math.min(MAX_KEYS_PER_SLOT, 1 + MAX_NAME_BYTES / longest));
                    })
                    .onFailure(result::tryFail);
        }

        private void list(CountedSlot slot, int max) {
            send(List.of(SlotRequests.listKeys(slot.slot(), max).truncateReplyAfter(MAX_NAME_BYTES)), replies -> {
                List<byte[]> names =
                        replies.get(0).elements().stream().map(NodeReply::bytes).toList();
                for (int from = 0; from < names.size(); from += CHUNK_KEYS) {
                    listed.add(
                            new KeyChunk(slot.slot(), names.subList(from, Math.min(names.size(), from + CHUNK_KEYS))));
                }
            });
        }

        private void measureKeys() {
            KeyChunk chunk = listed.remove();
            if (scriptsAllowed) {
                send(List.of(script(chunk)), replies -> {
                    NodeReply sums = replies.get(0);
                    if (sums.isError()) {
                        scriptsAllowed = false;
                        listed.addFirst(chunk);
                    } else {
                        add(
                                chunk.slot(),
                                sums.element(0).number(),
                                sums.element(1).number());
                    }
                });
            } else {
                send(
                        chunk.keys().stream().map(RedisRequest::memoryUsage).toList(),
                        replies -> replies.forEach(reply -> add(chunk.slot(), reply.number(), reply.number())));
            }
        }

        private void add(int slot, long sum, long max) {
            bytes += sum;
            biggest = Math.max(biggest, max);
            if (max > bigKeyBytes) {
                bigKeySlots.add(SlotRange.of(slot));
            }
        }
    }

    private static RedisRequest script(CountedSlot counted) {
        return RedisRequest.of("EVAL")
                .arg(MEASURE_SLOT_SCRIPT)
                .arg(0)
                .arg(counted.slot())
                .arg(MAX_KEYS_PER_SLOT);
    }

    private static RedisRequest script(KeyChunk chunk) {
        RedisRequest request = RedisRequest.of("EVAL")
                .arg(MEASURE_KEYS_SCRIPT)
                .arg(chunk.keys().size());
        chunk.keys().forEach(request::arg);
        return request;
    }
}

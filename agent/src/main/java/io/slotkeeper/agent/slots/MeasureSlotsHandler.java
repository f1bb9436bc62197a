package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.SlotCommand.MeasureSlots;
import io.slotkeeper.core.protocol.SlotUsage;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures the memory usage of each slot. It sends one short pipeline at a time, so the node serves its clients in
 * between. The handler keeps no state: the leader continues a long measurement with the cursor from the reply.
 */
public record MeasureSlotsHandler(NodeCommands node) {
    /** Measuring this many keys takes the node less than a millisecond. */
    private static final int STEP_KEYS = 256;

    private static final int STEP_SLOTS = 256;

    /** Steps start this small, and stay below {@link #STEP_NAME_BYTES}, because key names can be very long. */
    private static final int MIN_STEP_KEYS = 8;

    private static final int STEP_NAME_BYTES = 256 << 10;

    /** A sample has one in this many keys of a slot, but at least {@link #MIN_SAMPLE_KEYS} and at most one step. */
    private static final int SAMPLE_RATIO = 200;

    private static final int MIN_SAMPLE_KEYS = 16;

    /** The number of elements from which the server estimates a collection. Its default of 5 is too inaccurate. */
    private static final int ELEMENT_SAMPLES = 64;

    public Future<Outcome> handle(MeasureSlots command) {
        // A replica serves its primary's keys only after READONLY.
        return run(List.of(RedisRequest.of("READONLY"), SlotRequests.CLUSTER_NODES, RedisRequest.INFO_MEMORY))
                .compose(replies -> servedSlots(replies.get(1)).containsAll(command.slots())
                        ? Retry.until(new Measurement(command, replies.get(2).info())::step)
                        : Future.succeededFuture(Outcome.failed("the node does not serve all slots of its shard")))
                .recover(Outcome::fromFailure);
    }

    /** Returns the slots of the node or its primary. A server may silently leave out the keys of other slots. */
    private static SlotSet servedSlots(NodeReply reply) {
        ClusterNodesReply nodes = ClusterNodesReply.parse(reply.text());
        ClusterNodeLine self = nodes.myself();
        return self.primary().flatMap(nodes::node).orElse(self).slots();
    }

    /** Sends a pipeline, and fails if the node rejects any of it. */
    private Future<List<NodeReply>> run(List<RedisRequest> requests) {
        if (requests.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return node.run(requests)
                .compose(replies -> NodeReply.requireAccepted(replies, error -> "the node refused: " + error));
    }

    /** The work for one command. */
    private final class Measurement {
        private final MeasureSlots command;
        private final InfoReply memory;
        private final long startNanos = System.nanoTime();
        private final SortedMap<Integer, SlotUsage> usage = new TreeMap<>();

        /** The server's cursor for a scan, and the next slot for the other methods. */
        private long cursor;

        private int stepKeys = MIN_STEP_KEYS;
        private boolean supported = true;

        Measurement(MeasureSlots command, InfoReply memory) {
            this.command = command;
            this.memory = memory;
            this.cursor = command.cursor();
        }

        /** Runs one step. Returns the outcome when the command has ended. */
        Future<Optional<Outcome>> step() {
            Future<Void> step = switch (command.method()) {
                case SLOT_STATS -> readStats();
                case SCAN -> scan();
                case SAMPLE -> sample();
            };
            return step.map(done -> cursor != 0 && (System.nanoTime() - startNanos) / 1_000_000 < command.maxMillis()
                    ? Optional.empty()
                    : Optional.of(outcome()));
        }

        private Outcome outcome() {
            return !supported
                    ? Outcome.DONE.withStats(Map.of(MeasureSlots.UNSUPPORTED, 1L))
                    : Outcome.doneWith(SlotUsage.format(usage))
                            .withStats(Map.of(
                                    MeasureSlots.CURSOR, cursor,
                                    MeasureSlots.DATASET_BYTES, memory.number("used_memory_dataset", 0),
                                    MeasureSlots.USED_BYTES, memory.number("used_memory", 0)));
        }

        private Future<Void> readStats() {
            long last = Math.min(KeySlot.SLOTS, cursor + STEP_SLOTS) - 1;
            RedisRequest request = RedisRequest.of("CLUSTER", "SLOT-STATS", "SLOTSRANGE")
                    .arg(cursor)
                    .arg(last);
            return node.run(request).map(reply -> {
                supported = !reply.isError();
                reply.elements().forEach(this::addStats);
                cursor = supported ? (last + 1) % KeySlot.SLOTS : 0;
                return null;
            });
        }

        /** The server does not report the largest key, so the average stands in for it. */
        private void addStats(NodeReply entry) {
            int slot = (int) entry.element(0).number();
            Map<String, String> stats = entry.element(1).fields();
            supported = supported && stats.containsKey("memory-bytes");
            long keys = Long.parseLong(stats.getOrDefault("key-count", "0"));
            if (supported && keys > 0 && command.slots().contains(slot)) {
                long bytes = Long.parseLong(stats.get("memory-bytes"));
                usage.put(slot, new SlotUsage(keys, keys, bytes, bytes / keys));
            }
        }

        private Future<Void> scan() {
            RedisRequest request = RedisRequest.of("SCAN")
                    .arg(Long.toUnsignedString(cursor))
                    .arg("COUNT")
                    .arg(stepKeys);
            return run(List.of(request)).compose(replies -> {
                cursor = Long.parseUnsignedLong(replies.get(0).element(0).text());
                List<NodeReply> names = replies.get(0).element(1).elements();
                long nameBytes =
                        names.stream().mapToLong(name -> name.bytes().length).sum();
                stepKeys =
                        nameBytes > STEP_NAME_BYTES / 2 ? Math.max(1, stepKeys / 2) : Math.min(STEP_KEYS, stepKeys * 2);
                return measure(names);
            });
        }

        private Future<Void> sample() {
            while (cursor < KeySlot.SLOTS && !command.slots().contains((int) cursor)) {
                cursor++;
            }
            if (cursor == KeySlot.SLOTS) {
                cursor = 0;
                return Future.succeededFuture();
            }
            int slot = (int) cursor;
            cursor = (cursor + 1) % KeySlot.SLOTS;
            return run(List.of(SlotRequests.count(slot)))
                    .compose(count -> sample(slot, count.get(0).number()));
        }

        private Future<Void> sample(int slot, long keys) {
            int size = Math.clamp(keys / SAMPLE_RATIO, MIN_SAMPLE_KEYS, STEP_KEYS);
            return run(List.of(SlotRequests.listKeys(slot, size).truncateReplyAfter(STEP_NAME_BYTES)))
                    .compose(names -> measure(names.get(0).elements()))
                    .map(measured -> {
                        usage.computeIfPresent(slot, (same, sample) -> sample.withKeys(keys));
                        return null;
                    });
        }

        /** Measures keys. It skips the leftover keys of other slots, and keys that were deleted meanwhile. */
        private Future<Void> measure(List<NodeReply> names) {
            List<byte[]> keys = names.stream()
                    .map(NodeReply::bytes)
                    .filter(key -> command.slots().contains(KeySlot.of(key)))
                    .toList();
            return run(keys.stream()
                            .map(key -> RedisRequest.memoryUsage(key, ELEMENT_SAMPLES))
                            .toList())
                    .map(sizes -> {
                        for (int i = 0; i < keys.size(); i++) {
                            if (!sizes.get(i).isAbsent()) {
                                SlotUsage key = SlotUsage.ofKey(sizes.get(i).number());
                                usage.merge(KeySlot.of(keys.get(i)), key, SlotUsage::plus);
                            }
                        }
                        return null;
                    });
        }
    }
}

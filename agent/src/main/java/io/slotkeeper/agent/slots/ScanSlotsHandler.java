package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.ScanFigures;
import io.slotkeeper.core.protocol.SlotOrder;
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
public final class ScanSlotsHandler implements OrderHandler<SlotOrder.ScanSlots> {
    /** Returns the total size of the given keys and the size of the largest. */
    private static final String WEIGH = "local sum, most = 0, 0 "
            + "for i = 1, #KEYS do "
            + "local bytes = redis.call('MEMORY', 'USAGE', KEYS[i]) "
            + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
            + "end "
            + "return {sum, most}";

    /** Returns the same two values for all keys of a slot. */
    private static final String WEIGH_SLOT =
            "local keys, sum, most = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], ARGV[2]), 0, 0 "
                    + "for i = 1, #keys do "
                    + "local bytes = redis.call('MEMORY', 'USAGE', keys[i]) "
                    + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
                    + "end "
                    + "return {sum, most}";

    /** Small slots are measured together up to this many keys, which takes the node about half a millisecond. */
    private static final int KEYS_AT_ONCE = 64;

    /**
     * After this time a scan switches to full chunks, because the leader is waiting for the result and will time out.
     */
    private static final long GENTLE_NANOS = 500_000_000;

    /** The maximum number of keys that one script call measures. */
    private static final int CHUNK = 500;
    /**
     * Limits the keys that are measured in each slot. {@code GETKEYSINSLOT} has no cursor, and this many names make a
     * reply of a few megabytes.
     */
    private static final int MOST_KEYS_PER_SLOT = 20_000;

    private static final int MOST_NAME_BYTES = 4 << 20;
    private static final int SAMPLE = 32;

    /**
     * A scan is aborted this long after its deadline. It must not fail earlier, because the leader requests fewer slots
     * only after a timeout.
     */
    private static final long OVERDUE_NANOS = 500_000_000;

    private final NodeCommands node;
    private boolean scripts = true;

    public ScanSlotsHandler(NodeCommands node) {
        this.node = node;
    }

    /** A slot and its number of keys. */
    private record Counted(int slot, long keys) {}

    /** A chunk of the keys of one slot. */
    private record Part(int slot, List<byte[]> keys) {}

    @Override
    public Future<Outcome> handle(SlotOrder.ScanSlots order, Permit permit) {
        // A replica serves its primary's keys only after READONLY.
        return node.run(Request.of("READONLY"))
                .compose(allowed -> node.run(SlotCommands.count(order.slots())))
                .compose(counts -> new Scan(order, permit, counts).run());
    }

    /**
     * One scan of some slots. The steps are chained by callbacks instead of nested futures, because there may be very
     * many.
     */
    private final class Scan {
        private final Permit permit;
        private final long bigKeyBytes;
        private final long begunNanos = System.nanoTime();
        private final Promise<Outcome> end = Promise.promise();
        /** Slots that the script measures entirely on the node, without sending key names to the agent. */
        private final Deque<Counted> small = new ArrayDeque<>();
        /** Slots whose keys must be listed. They are listed one at a time, because each may have many keys. */
        private final Deque<Counted> others = new ArrayDeque<>();

        private final Deque<Part> listed = new ArrayDeque<>();
        private final List<SlotRange> big = new ArrayList<>();
        private long keys;
        private long bytes;
        private long biggest;

        Scan(SlotOrder.ScanSlots order, Permit permit, List<NodeReply> counts) {
            this.permit = permit;
            bigKeyBytes = order.bigKeyBytes();
            int[] slots = order.slots().stream().toArray();
            for (int i = 0; i < slots.length; i++) {
                Counted counted = new Counted(slots[i], counts.get(i).number());
                keys += counted.keys();
                (scripts && counted.keys() <= CHUNK ? small : others).add(counted);
            }
        }

        Future<Outcome> run() {
            goOn();
            return end.future();
        }

        private void goOn() {
            if (permit.remainingNanos(0) < -OVERDUE_NANOS) {
                end.complete(Outcome.failed("the key sizes could not be measured before the deadline"));
            } else if (!listed.isEmpty()) {
                weighKeys();
            } else if (!small.isEmpty()) {
                weighSlots();
            } else if (!others.isEmpty()) {
                sample(others.remove());
            } else {
                end.complete(Outcome.DONE.with(new ScanFigures(keys, bytes, SlotSet.of(big), biggest).toMap()));
            }
        }

        private void ask(List<Request> requests, Consumer<List<NodeReply>> then) {
            node.run(requests)
                    .onSuccess(replies -> {
                        then.accept(replies);
                        goOn();
                    })
                    .onFailure(end::tryFail);
        }

        private void weighSlots() {
            int most = System.nanoTime() - begunNanos < GENTLE_NANOS ? KEYS_AT_ONCE : CHUNK;
            List<Counted> some = new ArrayList<>();
            for (long sum = 0;
                    !small.isEmpty() && sum <= most;
                    sum += some.get(some.size() - 1).keys()) {
                some.add(small.remove());
            }
            ask(some.stream().map(slot -> script(slot)).toList(), replies -> {
                for (int i = 0; i < some.size(); i++) {
                    NodeReply sums = replies.get(i);
                    if (sums.isError()) {
                        others.add(some.get(i));
                    } else {
                        add(
                                some.get(i).slot(),
                                sums.element(0).number(),
                                sums.element(1).number());
                    }
                }
            });
        }

        /**
         * Samples a few names first to estimate their length, so that the full listing fits into the agent's memory.
         */
        private void sample(Counted slot) {
            node.run(SlotCommands.keys(slot.slot(), SAMPLE).keeping(MOST_NAME_BYTES))
                    .onSuccess(reply -> {
                        int longest = reply.elements().stream()
                                .mapToInt(name -> name.bytes().length)
                                .reduce(1, Math::max);
                        list(slot, Math.min(MOST_KEYS_PER_SLOT, 1 + MOST_NAME_BYTES / longest));
                    })
                    .onFailure(end::tryFail);
        }

        private void list(Counted slot, int most) {
            ask(List.of(SlotCommands.keys(slot.slot(), most).keeping(MOST_NAME_BYTES)), replies -> {
                List<byte[]> names =
                        replies.get(0).elements().stream().map(NodeReply::bytes).toList();
                for (int from = 0; from < names.size(); from += CHUNK) {
                    listed.add(new Part(slot.slot(), names.subList(from, Math.min(names.size(), from + CHUNK))));
                }
            });
        }

        private void weighKeys() {
            Part part = listed.remove();
            if (scripts) {
                ask(List.of(script(part)), replies -> {
                    NodeReply sums = replies.get(0);
                    if (sums.isError()) {
                        scripts = false;
                        listed.addFirst(part);
                    } else {
                        add(
                                part.slot(),
                                sums.element(0).number(),
                                sums.element(1).number());
                    }
                });
            } else {
                ask(
                        part.keys().stream().map(SlotCommands::usage).toList(),
                        replies -> replies.forEach(reply -> add(part.slot(), reply.number(), reply.number())));
            }
        }

        private void add(int slot, long sum, long most) {
            bytes += sum;
            biggest = Math.max(biggest, most);
            if (most > bigKeyBytes) {
                big.add(SlotRange.of(slot));
            }
        }
    }

    private static Request script(Counted counted) {
        return Request.of("EVAL").arg(WEIGH_SLOT).arg(0).arg(counted.slot()).arg(MOST_KEYS_PER_SLOT);
    }

    private static Request script(Part part) {
        Request request = Request.of("EVAL").arg(WEIGH).arg(part.keys().size());
        part.keys().forEach(request::arg);
        return request;
    }
}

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
 * Asks for the memory of every key of some slots, a few at a time so that clients get their turn: by a script that adds up
 * at the node, or, where the agent's user may run none, key by key.
 */
public final class ScanSlotsHandler implements OrderHandler<SlotOrder.ScanSlots> {
    /** Replies with the sum and the largest. */
    private static final String WEIGH = "local sum, most = 0, 0 "
            + "for i = 1, #KEYS do "
            + "local bytes = redis.call('MEMORY', 'USAGE', KEYS[i]) "
            + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
            + "end "
            + "return {sum, most}";

    /** The same for all keys of a slot. */
    private static final String WEIGH_SLOT =
            "local keys, sum, most = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], ARGV[2]), 0, 0 "
                    + "for i = 1, #keys do "
                    + "local bytes = redis.call('MEMORY', 'USAGE', keys[i]) "
                    + "if bytes then sum = sum + bytes; if bytes > most then most = bytes end end "
                    + "end "
                    + "return {sum, most}";

    /** Small slots are weighed together up to so many keys, which take the node half a millisecond. */
    private static final int KEYS_AT_ONCE = 64;

    /** A scan that takes longer goes on by whole chunks: somebody waits for it, and not for ever. */
    private static final long GENTLE_NANOS = 500_000_000;

    /** Keys that are weighed without a pause. */
    private static final int CHUNK = 500;
    /** Nobody can ask for the next keys of a slot: so many names are one answer of some megabytes. */
    private static final int MOST_KEYS_PER_SLOT = 20_000;

    private static final int MOST_NAME_BYTES = 4 << 20;
    private static final int SAMPLE = 32;

    /** A scan ends so long after its deadline. Not sooner: only a leader that has waited in vain asks for fewer slots next. */
    private static final long OVERDUE_NANOS = 500_000_000;

    private final NodeCommands node;
    private boolean scripts = true;

    public ScanSlotsHandler(NodeCommands node) {
        this.node = node;
    }

    /** A slot and how many keys it has. */
    private record Counted(int slot, long keys) {}

    /** Keys of one slot. */
    private record Part(int slot, List<byte[]> keys) {}

    @Override
    public Future<Outcome> handle(SlotOrder.ScanSlots order, Permit permit) {
        // A replica answers for its primary's keys only when it is asked to.
        return node.run(Request.of("READONLY"))
                .compose(allowed -> node.run(SlotCommands.count(order.slots())))
                .compose(counts -> new Scan(order, permit, counts).run());
    }

    /** One look at some slots. Steps follow each other without a future around the rest: there may be very many. */
    private final class Scan {
        private final Permit permit;
        private final long bigKeyBytes;
        private final long begunNanos = System.nanoTime();
        private final Promise<Outcome> end = Promise.promise();
        /** Slots that are weighed at the node, without a word about their keys. */
        private final Deque<Counted> small = new ArrayDeque<>();
        /** Slots whose keys have to be listed, one after the other: each may have many. */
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
                end.complete(Outcome.failed("the keys were not weighed in time"));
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

        /** A few first, so that the node does not write out long names for which the agent has no room. */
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

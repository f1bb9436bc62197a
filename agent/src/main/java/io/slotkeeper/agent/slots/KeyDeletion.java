package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Deletes the keys of slots that the node imports, a few at a time, so that it serves its clients in between. Steps follow each other without a
 * future around the rest: there may be very many. All on the agent's event loop.
 */
final class KeyDeletion {
    /** Clients wait for a third of a millisecond, and the replicas take twice that. */
    private static final int KEYS_AT_ONCE = 96;

    private static final Request ASKING = NodeRequests.of("ASKING");

    private final NodeCommands holder;
    private final Eraser eraser;
    private final Deque<Holding> left;
    private final long untilNanos;
    private final Promise<Boolean> end = Promise.promise();
    private final ListSize listSize = new ListSize(KEYS_AT_ONCE);

    /** A slot and how many keys it holds. */
    record Holding(int slot, long keys) {
        /** Those that hold any, by the answers to {@link SlotCommands#count}. */
        static List<Holding> of(SlotSet slots, List<NodeReply> counts) {
            int[] all = slots.stream().toArray();
            return IntStream.range(0, all.length)
                    .mapToObj(i -> new Holding(all[i], counts.get(i).number()))
                    .filter(slot -> slot.keys() > 0)
                    .toList();
        }
    }

    /** Deletes keys that are listed slot by slot. */
    interface Eraser {
        Future<?> erase(List<List<NodeReply>> slots);
    }

    private KeyDeletion(NodeCommands holder, Eraser eraser, List<Holding> slots, long untilNanos) {
        this.holder = holder;
        this.eraser = eraser;
        this.left = new ArrayDeque<>(slots);
        this.untilNanos = untilNanos;
    }

    /**
     * Tells whether it came to the last slot within the time. Only another count tells whether no key is left.
     *
     * @param untilNanos no step begins later, not even the first: another order may have overtaken this one, and new copies may be there
     */
    static Future<Boolean> run(NodeCommands node, List<Holding> slots, long untilNanos) {
        return run(node, names -> unlink(node, names), slots, untilNanos);
    }

    /** The same where the node that lists the keys cannot delete them itself. */
    static Future<Boolean> run(NodeCommands holder, Eraser eraser, List<Holding> slots, long untilNanos) {
        KeyDeletion deletion = new KeyDeletion(holder, eraser, slots, untilNanos);
        deletion.goOn();
        return deletion.end.future();
    }

    private void goOn() {
        boolean inTime = System.nanoTime() - untilNanos <= 0;
        if (inTime && !left.isEmpty()) {
            holder.run(nextLists()).compose(this::erase).onComplete(deleted -> goOn(), end::fail);
        } else {
            end.complete(inTime);
        }
    }

    private List<Request> nextLists() {
        List<Request> lists = new ArrayList<>();
        long room = listSize.keys();
        while (room > 0 && !left.isEmpty()) {
            Holding held = left.remove();
            lists.add(SlotCommands.keys(held.slot(), (int) room));
            if (held.keys() > room) {
                left.addFirst(new Holding(held.slot(), held.keys() - room));
            }
            room -= held.keys();
        }
        return lists;
    }

    private Future<?> erase(List<NodeReply> lists) {
        listSize.saw(lists);
        List<List<NodeReply>> slots = lists.stream()
                .map(NodeReply::elements)
                .filter(names -> !names.isEmpty())
                .toList();
        return slots.isEmpty() ? Future.succeededFuture() : eraser.erase(slots);
    }

    /**
     * Deletes the keys of each slot at once. A node that imports a slot refuses that when it misses one of them, and it takes a key for
     * missing that has expired and is still there: then they are deleted one by one.
     */
    private static Future<?> unlink(NodeCommands node, List<List<NodeReply>> slots) {
        List<Request> together = new ArrayList<>();
        slots.forEach(names -> together.addAll(unlinking(names)));
        return node.run(together).compose(replies -> {
            List<Request> singly = new ArrayList<>();
            for (int i = 0; i < slots.size(); i++) {
                if (replies.get(2 * i + 1).isError()) {
                    slots.get(i).forEach(name -> singly.addAll(unlinking(List.of(name))));
                }
            }
            return singly.isEmpty() ? Future.succeededFuture() : node.run(singly);
        });
    }

    static List<Request> unlinking(List<NodeReply> names) {
        Request unlink = Request.of("UNLINK");
        for (NodeReply name : names) {
            unlink.arg(name.bytes());
        }
        return List.of(ASKING, unlink);
    }
}

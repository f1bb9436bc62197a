package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Lists the keys of some slots in small batches while the keys are being removed from a node. {@code CLUSTER
 * GETKEYSINSLOT} has no cursor, so each batch must be on its way out before the next one is listed. Only a new count
 * proves that no key is left. Runs on the agent's event loop.
 */
final class KeyLister {
    /** The first batch is small, because the agent's heap is small and the length of the names is not known yet. */
    private static final int FIRST_BATCH_KEYS = 16;

    private static final int MAX_BATCH_BYTES = 1 << 20;
    /** Deleting a batch of this size blocks clients for about a third of a millisecond, and replicas for twice as long. */
    private static final int DELETION_KEYS = 96;

    private final NodeCommands node;
    private final Deque<SlotKeyCount> remainingSlots;
    private final int maxBatchKeys;
    private int batchKeys = FIRST_BATCH_KEYS;

    /** A slot and its number of keys. */
    record SlotKeyCount(int slot, long keys) {
        /** Returns the slots that have keys, given the replies to {@link SlotRequests#count}. */
        static List<SlotKeyCount> of(SlotSet slots, List<NodeReply> counts) {
            requireAllowed(counts);
            int[] all = slots.stream().toArray();
            return IntStream.range(0, all.length)
                    .mapToObj(i -> new SlotKeyCount(all[i], counts.get(i).number()))
                    .filter(slot -> slot.keys() > 0)
                    .toList();
        }
    }

    /**
     * @param maxBatchKeys the maximum number of keys in one batch
     */
    KeyLister(NodeCommands node, List<SlotKeyCount> slots, int maxBatchKeys) {
        this.node = node;
        this.remainingSlots = new ArrayDeque<>(slots);
        this.maxBatchKeys = maxBatchKeys;
    }

    /** Throws if the server has disabled or denied a command. Such a reply must not be mistaken for "no keys". */
    static void requireAllowed(List<NodeReply> replies) {
        for (NodeReply reply : replies) {
            if (CommandRefusal.isIn(reply.error())) {
                throw new IllegalStateException("the node refused a command: " + reply.error());
            }
        }
    }

    /** Returns whether slots are left. The result is valid only while no call of {@link #next} is pending. */
    boolean hasNext() {
        return !remainingSlots.isEmpty();
    }

    /** Returns the next batch of names, with one list for each slot that has any. */
    Future<List<List<NodeReply>>> next() {
        List<SlotKeyCount> requested = new ArrayList<>();
        List<RedisRequest> lists = new ArrayList<>();
        long keyBudget = batchKeys;
        while (keyBudget > 0 && hasNext()) {
            SlotKeyCount held = remainingSlots.remove();
            long bytes = Math.min(keyBudget, held.keys()) * MAX_BATCH_BYTES / batchKeys;
            requested.add(held);
            lists.add(SlotRequests.listKeys(held.slot(), (int) keyBudget).truncateReplyAfter(bytes));
            keyBudget -= held.keys();
        }
        return node.run(lists).map(replies -> collectNames(requested, replies));
    }

    private List<List<NodeReply>> collectNames(List<SlotKeyCount> requested, List<NodeReply> replies) {
        requireAllowed(replies);
        List<List<NodeReply>> slots = new ArrayList<>();
        int longest = 1;
        for (int i = 0; i < requested.size(); i++) {
            List<NodeReply> names = replies.get(i).elements();
            if (names.isEmpty()) {
                continue;
            }
            slots.add(names);
            for (NodeReply name : names) {
                longest = Math.max(longest, name.bytes().length);
            }
            SlotKeyCount held = requested.get(i);
            if (held.keys() > names.size()) {
                remainingSlots.addFirst(new SlotKeyCount(held.slot(), held.keys() - names.size()));
            }
        }
        batchKeys = Math.min(maxBatchKeys, 1 + MAX_BATCH_BYTES / longest);
        return slots;
    }

    /**
     * Deletes the keys of slots in small batches, so that the node serves its clients in between. Returns whether the last slot was reached
     * before the deadline.
     *
     * @param holder the node that lists the keys
     * @param deleter deletes one batch of keys, which are grouped by slot
     * @param deadlineNanos no step starts after this deadline, not even the first: a newer command may have created new copies by then
     */
    static Future<Boolean> deleteAll(
            NodeCommands holder,
            Function<List<List<NodeReply>>, Future<?>> deleter,
            List<SlotKeyCount> slots,
            long deadlineNanos) {
        KeyLister lister = new KeyLister(holder, slots, DELETION_KEYS);
        return Retry.until(() -> {
            boolean inTime = System.nanoTime() - deadlineNanos <= 0;
            return inTime && lister.hasNext()
                    ? lister.next()
                            .compose(names -> names.isEmpty() ? Future.succeededFuture() : deleter.apply(names))
                            .map(Optional.empty())
                    : Future.succeededFuture(Optional.of(inTime));
        });
    }

    /**
     * Deletes the keys of each slot with one {@code UNLINK}. A node that imports a slot refuses a multi-key command if
     * one key is missing, and it treats an expired key as missing. In that case the keys are deleted one by one.
     */
    static Future<?> unlink(NodeCommands node, List<List<NodeReply>> slots) {
        List<RedisRequest> grouped = new ArrayList<>();
        slots.forEach(names -> grouped.addAll(unlinkRequests(names)));
        return node.run(grouped).compose(replies -> {
            requireAllowed(replies);
            List<RedisRequest> individual = new ArrayList<>();
            for (int i = 0; i < slots.size(); i++) {
                if (replies.get(2 * i + 1).isError()) {
                    slots.get(i).forEach(name -> individual.addAll(unlinkRequests(List.of(name))));
                }
            }
            return individual.isEmpty() ? Future.succeededFuture() : node.run(individual);
        });
    }

    static List<RedisRequest> unlinkRequests(List<NodeReply> names) {
        RedisRequest unlink = RedisRequest.of("UNLINK");
        for (NodeReply name : names) {
            unlink.arg(name.bytes());
        }
        return List.of(RedisRequest.ASKING, unlink);
    }
}

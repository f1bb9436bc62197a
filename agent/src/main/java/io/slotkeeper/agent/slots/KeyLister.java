package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Lists and weighs the keys of some slots while they leave the node. A node names only the first keys of a slot, so those of one step must have been
 * sent away before the next. All on the agent's event loop.
 */
final class KeyLister {
    /** Slots that are asked for their keys at once, and about how many keys: enough to go on with, and no long answer. */
    private static final int MOST_SLOTS = 32;

    private static final int KEYS_AT_ONCE = 500;

    /** What a value is taken to need where it cannot be weighed. */
    private static final long UNKNOWN_BYTES = 4096;

    /** Keys also leave a node that only imports their slot. */
    private static final Request ASKING = Request.of("ASKING");

    private final NodeCommands node;
    private final Deque<Integer> slots = new ArrayDeque<>();
    private final ListSize size = new ListSize(KEYS_AT_ONCE);
    private int slotsAtOnce = 1;

    /** A key and the memory that it takes. */
    record Weighed(Buffer key, long bytes) {}

    KeyLister(NodeCommands node, SlotSet slots) {
        this.node = node;
        slots.stream().forEach(this.slots::add);
    }

    boolean hasSlotsLeft() {
        return !slots.isEmpty();
    }

    /** Some keys, slot by slot. Only while slots are left, and one step at a time. */
    Future<List<List<Weighed>>> next() {
        List<Integer> asked = new ArrayList<>();
        while (asked.size() < slotsAtOnce && !slots.isEmpty()) {
            asked.add(slots.remove());
        }
        // Twice its share, so that most slots are done with one question.
        int each = Math.min(size.keys(), 1 + 2 * size.keys() / asked.size());
        return node.run(asked.stream()
                        .map(slot -> SlotCommands.keys(slot, each).keeping(ListSize.BYTES / asked.size()))
                        .toList())
                .compose(lists -> {
                    learn(asked, lists, each);
                    return weigh(lists);
                });
    }

    private void learn(List<Integer> asked, List<NodeReply> lists, int each) {
        int keys = 0;
        for (int i = 0; i < asked.size(); i++) {
            NodeReply list = lists.get(i);
            boolean partial = list.size() == each || list.isCut();
            if (partial) {
                slots.addFirst(asked.get(i));
            }
            keys += partial ? KEYS_AT_ONCE : list.size();
        }
        size.saw(lists);
        slotsAtOnce = Math.max(1, Math.min(MOST_SLOTS, size.keys() * asked.size() / Math.max(1, keys)));
    }

    /** Not by a script: not every user may run one, and a big key must not be missed. */
    private Future<List<List<Weighed>>> weigh(List<NodeReply> lists) {
        List<Request> questions = new ArrayList<>();
        for (NodeReply list : lists) {
            list.elements().forEach(name -> questions.addAll(List.of(ASKING, SlotCommands.usage(name.bytes()))));
        }
        return node.run(questions).map(replies -> {
            List<List<Weighed>> found = new ArrayList<>();
            int index = 0;
            for (NodeReply list : lists) {
                List<Weighed> keys = new ArrayList<>();
                for (NodeReply name : list.elements()) {
                    keys.add(weighed(name.bytes(), replies.get(2 * index++ + 1)));
                }
                found.add(keys);
            }
            return found;
        });
    }

    private static Weighed weighed(byte[] name, NodeReply usage) {
        return new Weighed(Buffer.buffer(name), usage.isAbsent() ? name.length + UNKNOWN_BYTES : usage.number());
    }
}

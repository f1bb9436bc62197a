package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.slots.KeyLister.Holding;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the keys of slots that the node imports, in small batches so that the node serves its clients in between. The
 * steps are chained by callbacks instead of nested futures, because there may be very many. Runs on the agent's event
 * loop.
 */
final class KeyDeletion {
    /** A batch of this size blocks clients for about a third of a millisecond, and replicas for twice as long. */
    private static final int KEYS_AT_ONCE = 96;

    private static final Request ASKING = NodeRequests.of("ASKING");

    private final KeyLister lister;
    private final Eraser eraser;
    private final long untilNanos;
    private final Promise<Boolean> end = Promise.promise();

    /** Deletes one batch of keys, which are grouped by slot. */
    interface Eraser {
        Future<?> erase(List<List<NodeReply>> slots);
    }

    private KeyDeletion(NodeCommands holder, Eraser eraser, List<Holding> slots, long untilNanos) {
        this.lister = new KeyLister(holder, slots, KEYS_AT_ONCE);
        this.eraser = eraser;
        this.untilNanos = untilNanos;
    }

    /**
     * Deletes the keys, and returns whether the last slot was reached before the deadline. Only a new count proves that
     * no key is left.
     *
     * @param untilNanos no step starts after this deadline, not even the first: a newer command may have created new
     *     copies by then
     */
    static Future<Boolean> run(NodeCommands node, List<Holding> slots, long untilNanos) {
        return run(node, names -> unlink(node, names), slots, untilNanos);
    }

    /** Deletes the keys with a custom deleter, for a node that can list its keys but cannot delete them itself. */
    static Future<Boolean> run(NodeCommands holder, Eraser eraser, List<Holding> slots, long untilNanos) {
        KeyDeletion deletion = new KeyDeletion(holder, eraser, slots, untilNanos);
        deletion.goOn();
        return deletion.end.future();
    }

    private void goOn() {
        boolean inTime = System.nanoTime() - untilNanos <= 0;
        if (inTime && lister.hasNext()) {
            lister.next().compose(this::erase).onComplete(deleted -> goOn(), end::fail);
        } else {
            end.complete(inTime);
        }
    }

    private Future<?> erase(List<List<NodeReply>> slots) {
        return slots.isEmpty() ? Future.succeededFuture() : eraser.erase(slots);
    }

    /**
     * Deletes the keys of each slot with one {@code UNLINK}. A node that imports a slot refuses a multi-key command if
     * one key is missing, and it treats an expired key as missing. In that case the keys are deleted one by one.
     */
    private static Future<?> unlink(NodeCommands node, List<List<NodeReply>> slots) {
        List<Request> together = new ArrayList<>();
        slots.forEach(names -> together.addAll(unlinking(names)));
        return node.run(together).compose(replies -> {
            KeyLister.requireAllowed(replies);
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

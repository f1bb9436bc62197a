package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.KeyLister.SlotKeyCount;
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
    private static final int BATCH_KEYS = 96;

    private final KeyLister lister;
    private final Deleter deleter;
    private final long deadlineNanos;
    private final Promise<Boolean> result = Promise.promise();

    /** Deletes one batch of keys, which are grouped by slot. */
    interface Deleter {
        Future<?> delete(List<List<NodeReply>> slots);
    }

    private KeyDeletion(NodeCommands holder, Deleter deleter, List<SlotKeyCount> slots, long deadlineNanos) {
        this.lister = new KeyLister(holder, slots, BATCH_KEYS);
        this.deleter = deleter;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * Deletes the keys, and returns whether the last slot was reached before the deadline. Only a new count proves that
     * no key is left.
     *
     * @param deadlineNanos no step starts after this deadline, not even the first: a newer command may have created new
     *     copies by then
     */
    static Future<Boolean> run(NodeCommands node, List<SlotKeyCount> slots, long deadlineNanos) {
        return run(node, names -> unlink(node, names), slots, deadlineNanos);
    }

    /** Deletes the keys with a custom deleter, for a node that can list its keys but cannot delete them itself. */
    static Future<Boolean> run(NodeCommands holder, Deleter deleter, List<SlotKeyCount> slots, long deadlineNanos) {
        KeyDeletion deletion = new KeyDeletion(holder, deleter, slots, deadlineNanos);
        deletion.deleteNextBatch();
        return deletion.result.future();
    }

    private void deleteNextBatch() {
        boolean inTime = System.nanoTime() - deadlineNanos <= 0;
        if (inTime && lister.hasNext()) {
            lister.next().compose(this::delete).onComplete(deleted -> deleteNextBatch(), result::fail);
        } else {
            result.complete(inTime);
        }
    }

    private Future<?> delete(List<List<NodeReply>> slots) {
        return slots.isEmpty() ? Future.succeededFuture() : deleter.delete(slots);
    }

    /**
     * Deletes the keys of each slot with one {@code UNLINK}. A node that imports a slot refuses a multi-key command if
     * one key is missing, and it treats an expired key as missing. In that case the keys are deleted one by one.
     */
    private static Future<?> unlink(NodeCommands node, List<List<NodeReply>> slots) {
        List<RedisRequest> grouped = new ArrayList<>();
        slots.forEach(names -> grouped.addAll(unlinkRequests(names)));
        return node.run(grouped).compose(replies -> {
            KeyLister.requireAllowed(replies);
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

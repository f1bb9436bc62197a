package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Keyspace;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The keys that a Valkey node holds for some slots in databases other than 0. {@code COUNTKEYSINSLOT} in database 0
 * does not count these keys, and they are lost when their slot moves.
 *
 * @param slots the slots that have such keys
 */
record OtherDatabases(SlotSet slots, long keys) {
    private static final OtherDatabases NONE = new OtherDatabases(SlotSet.empty(), 0);

    /** Counts the keys. Fails if the node refuses one of the commands. */
    static Future<OtherDatabases> count(WatchedNode node, SlotSet slots) {
        if (slots.isEmpty() || !node.is(ReportedNodeState::mayBeValkey)) {
            return Future.succeededFuture(NONE);
        }
        return lastReply(node, List.of(RedisRequest.INFO_KEYSPACE)).compose(info -> {
            Future<OtherDatabases> all = Future.succeededFuture(NONE);
            for (int database : Keyspace.parse(info.text()).otherDatabases()) {
                all = all.compose(before ->
                        lastReply(node, countRequests(database, slots)).map(exec -> before.plus(slots, exec)));
            }
            return all;
        });
    }

    /** Returns the counting commands as a transaction, so that the connection cannot be left in the other database. */
    private static List<RedisRequest> countRequests(int database, SlotSet slots) {
        List<RedisRequest> requests = new ArrayList<>(
                List.of(RedisRequest.MULTI, RedisRequest.of("SELECT").arg(database)));
        requests.addAll(SlotRequests.count(slots));
        requests.addAll(List.of(RedisRequest.of("SELECT").arg(0), RedisRequest.EXEC));
        return requests;
    }

    private static Future<NodeReply> lastReply(WatchedNode node, List<RedisRequest> requests) {
        return node.run(requests)
                .compose(replies -> NodeReply.firstError(replies)
                        .map(error -> Future.<NodeReply>failedFuture(
                                "the keys in databases other than 0 cannot be counted: " + error))
                        .orElseGet(() -> Future.succeededFuture(replies.getLast())));
    }

    private OtherDatabases plus(SlotSet countedSlots, NodeReply exec) {
        BitSet nonEmpty = new BitSet();
        long sum = keys;
        int[] all = countedSlots.stream().toArray();
        for (int i = 0; i < all.length; i++) {
            long count = exec.element(1 + i).number();
            nonEmpty.set(all[i], count > 0);
            sum += count;
        }
        return new OtherDatabases(slots.union(SlotSet.ofSlots(nonEmpty.stream())), sum);
    }
}

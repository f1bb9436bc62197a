package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.slots.KeyLister.SlotKeyCount;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and deletes leftover keys that only a replica still holds. A primary that learns by gossip that it has lost
 * slots deletes their keys, but before Redis 7.2 it does not replicate that deletion. If the slots later return and the
 * replica is promoted, keys that clients have since deleted would reappear.
 *
 * <p>A deletion is replicated only if the key exists, so the primary briefly creates each key and then deletes it. A
 * full sync would also work, but would leave the shard without a usable replica meanwhile. Runs on the agent's event
 * loop.
 */
record ReplicaLeftovers(Vertx vertx, AgentOptions options, NodeCommands node) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLeftovers.class);
    /** The {@code DUMP} payload of an empty string, in the format of Redis 6.2. */
    private static final byte[] EMPTY_STRING_PAYLOAD = HexFormat.of().parseHex("000009008d690d8c5bf9c16b");
    /**
     * The temporary keys expire at once, so that they cannot be mistaken for copies if the agent dies before deleting
     * them.
     */
    private static final int TTL_MILLIS = 1;

    private static final int REPLY_TIMEOUT_MILLIS = 500;
    private static final String OOM_ERROR = "OOM";
    /**
     * Matches the online replicas in {@code INFO}, because gossip reports a new replica only seconds later. The
     * connections of slot copies and imports have port 0 and are excluded.
     */
    private static final Pattern ONLINE_REPLICA =
            Pattern.compile("^slave\\d+:ip=([^,]+),port=([1-9]\\d*),state=online", Pattern.MULTILINE);

    /**
     * The leftover keys of one replica.
     *
     * @param onlineReplicas the number of replicas that are connected to the primary
     */
    record Found(RedisAddress replica, List<SlotKeyCount> slots, long onlineReplicas) {}

    /**
     * Returns any replica that has keys in these slots. Replicas that do not respond or do not replicate are skipped,
     * because they would delay the migration.
     */
    Future<Optional<Found>> find(SlotSet slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return node.run(RedisRequest.of("INFO")).compose(info -> {
            InfoReply primaryInfo = info.info();
            if (primaryInfo.onlineReplicas() == 0 || primaryInfo.supports(Capability.REPLICATES_SLOT_DELETION)) {
                return Future.succeededFuture(Optional.empty());
            }
            List<Future<Optional<Found>>> counts = ONLINE_REPLICA
                    .matcher(info.text())
                    .results()
                    .map(match -> count(
                            RedisAddress.tcp(match.group(1), Integer.parseInt(match.group(2))), slots, primaryInfo))
                    .toList();
            return Future.all(counts)
                    .map(all -> counts.stream()
                            .flatMap(count -> count.result().stream())
                            .findFirst());
        });
    }

    private Future<Optional<Found>> count(RedisAddress address, SlotSet slots, InfoReply primaryInfo) {
        SideConnection connection = new SideConnection(vertx, options, address);
        List<RedisRequest> requests = new ArrayList<>(SlotRequests.count(slots));
        requests.add(RedisRequest.INFO_REPLICATION);
        return TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, connection.run(requests))
                .map(replies -> Optional.of(
                                new Found(address, SlotKeyCount.of(slots, replies), primaryInfo.onlineReplicas()))
                        .filter(found ->
                                !found.slots().isEmpty() && isReplicating(replies.get(slots.size()), primaryInfo)))
                .otherwise(Optional.empty())
                .onComplete(counted -> connection.close());
    }

    private static boolean isReplicating(NodeReply replication, InfoReply primaryInfo) {
        InfoReply info = replication.info();
        return info.linkUp() && info.text("master_replid").equals(primaryInfo.text("master_replid"));
    }

    /**
     * Deletes some of the keys. Their slots must be IMPORTING on the primary.
     *
     * @return false if the primary is out of memory and cannot create the temporary keys; the migration must still
     *     continue in that case
     */
    Future<Boolean> delete(Found found, long deadlineNanos) {
        SideConnection replica = new SideConnection(vertx, options, found.replica());
        NodeCommands lister = lists -> TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, replica.run(lists));
        return KeyLister.deleteAll(
                        lister, names -> createAndUnlink(names, found.onlineReplicas()), found.slots(), deadlineNanos)
                .map(true)
                .recover(e -> {
                    if (!String.valueOf(e.getMessage()).startsWith(OOM_ERROR)) {
                        return Future.failedFuture(e);
                    }
                    LOG.warn(
                            "Replica {} keeps leftover keys of migrated slots, because its primary is out of memory and cannot delete them.",
                            found.replica());
                    return Future.succeededFuture(false);
                })
                .onComplete(ended -> replica.close());
    }

    private Future<?> createAndUnlink(List<List<NodeReply>> slots, long onlineReplicas) {
        List<RedisRequest> requests = new ArrayList<>();
        slots.stream().flatMap(List::stream).forEach(name -> {
            requests.add(RedisRequest.of("RESTORE-ASKING")
                    .arg(name.bytes())
                    .arg(TTL_MILLIS)
                    .arg(EMPTY_STRING_PAYLOAD)
                    .arg("REPLACE"));
            requests.addAll(KeyLister.unlinkRequests(List.of(name)));
        });
        // Wait for the replicas; otherwise the next listing would return the same keys.
        requests.add(RedisRequest.of("WAIT", Long.toString(onlineReplicas), "100"));
        return node.run(requests).compose(replies -> NodeReply.requireAccepted(replies, error -> error));
    }
}

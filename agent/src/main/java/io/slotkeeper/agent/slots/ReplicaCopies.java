package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.slots.KeyLister.Holding;
import io.slotkeeper.bus.line.TimeLimit;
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
 * Copies that only a replica still holds. A primary that hears by gossip that it has lost slots deletes their keys, and before Redis 7.2 it does
 * not pass that on. Once the slots are back and the replica is promoted, keys would be there again that clients have deleted since.
 *
 * <p>A deletion is replicated only if the key exists, so the primary makes each for a moment. A full copy would do too, but leave the shard without
 * a replica meanwhile. All on the agent's event loop.
 */
final class ReplicaCopies {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCopies.class);
    /** An empty string, as {@code DUMP} of Redis 6.2 writes it. */
    private static final byte[] EMPTY = HexFormat.of().parseHex("000009008d690d8c5bf9c16b");
    /** Should the agent die before it deletes such a key, nobody may take it for a copy. */
    private static final int LIFETIME_MILLIS = 1;

    private static final int ANSWER_MILLIS = 500;
    private static final String NO_MEMORY = "OOM";
    /** Gossip tells of a new replica seconds later. Copies and imports have port 0. */
    private static final Pattern FED =
            Pattern.compile("^slave\\d+:ip=([^,]+),port=([1-9]\\d*),state=online", Pattern.MULTILINE);

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;

    /**
     * What one replica holds.
     *
     * @param linked how many replicas the node feeds
     */
    record Found(RedisAddress replica, List<Holding> slots, long linked) {}

    ReplicaCopies(Vertx vertx, AgentOptions options, NodeCommands node) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
    }

    /** Any replica with keys of these slots. Those that do not answer, or receive nothing, are passed over: they would hold the move up. */
    Future<Optional<Found>> find(SlotSet slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return node.run(NodeRequests.of("INFO")).compose(info -> {
            InfoReply own = InfoReply.parse(info.text());
            if (own.onlineReplicas() == 0 || own.offers(Capability.REPLICATES_SLOT_DELETION)) {
                return Future.succeededFuture(Optional.empty());
            }
            List<Future<Optional<Found>>> counts = FED.matcher(info.text())
                    .results()
                    .map(fed -> count(RedisAddress.tcp(fed.group(1), Integer.parseInt(fed.group(2))), slots, own))
                    .toList();
            return Future.all(counts).map(all -> counts.stream()
                    .flatMap(count -> count.result().stream())
                    .findFirst());
        });
    }

    private Future<Optional<Found>> count(RedisAddress address, SlotSet slots, InfoReply own) {
        SideConnection connection = new SideConnection(vertx, options, address);
        List<Request> questions = new ArrayList<>(SlotCommands.count(slots));
        questions.add(NodeRequests.INFO_REPLICATION);
        return TimeLimit.within(vertx, ANSWER_MILLIS, connection.run(questions))
                .map(replies -> Optional.of(new Found(address, Holding.of(slots, replies), own.onlineReplicas()))
                        .filter(found -> !found.slots().isEmpty() && follows(replies.get(slots.size()), own)))
                .otherwise(Optional.empty())
                .onComplete(counted -> connection.close());
    }

    private static boolean follows(NodeReply replication, InfoReply own) {
        InfoReply info = InfoReply.parse(replication.text());
        return !info.isPrimary()
                && info.text("master_link_status").equals("up")
                && info.text("master_replid").equals(own.text("master_replid"));
    }

    /**
     * Deletes some of them; the node has to import their slots.
     *
     * @return whether that is possible. Not at a node that is full, whose slots have to move on all the more
     */
    Future<Boolean> delete(Found found, long untilNanos) {
        SideConnection replica = new SideConnection(vertx, options, found.replica());
        NodeCommands lister = lists -> TimeLimit.within(vertx, ANSWER_MILLIS, replica.run(lists));
        return KeyDeletion.run(lister, names -> makeAndUnlink(names, found.linked()), found.slots(), untilNanos)
                .map(true)
                .recover(e -> {
                    if (!String.valueOf(e.getMessage()).startsWith(NO_MEMORY)) {
                        return Future.failedFuture(e);
                    }
                    LOG.warn(
                            "Replica {} keeps keys of slots that have moved: the node is out of memory.",
                            found.replica());
                    return Future.succeededFuture(false);
                })
                .onComplete(ended -> replica.close());
    }

    private Future<?> makeAndUnlink(List<List<NodeReply>> slots, long linked) {
        List<Request> requests = new ArrayList<>();
        slots.stream().flatMap(List::stream).forEach(name -> {
            requests.add(Request.of("RESTORE-ASKING")
                    .arg(name.bytes())
                    .arg(LIFETIME_MILLIS)
                    .arg(EMPTY)
                    .arg("REPLACE"));
            requests.addAll(KeyDeletion.unlinking(List.of(name)));
        });
        // Else the replica would name the same keys again.
        requests.add(NodeRequests.of("WAIT", Long.toString(linked), "100"));
        return node.run(requests).compose(replies -> replies.stream()
                .filter(NodeReply::isError)
                .findFirst()
                .map(refused -> Future.failedFuture(refused.error()))
                .orElse(Future.succeededFuture()));
    }
}

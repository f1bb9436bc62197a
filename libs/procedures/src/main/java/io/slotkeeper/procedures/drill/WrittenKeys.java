package io.slotkeeper.procedures.drill;

import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads back and removes the keys of a drill. */
final class WrittenKeys {
    private static final Logger LOG = LoggerFactory.getLogger(WrittenKeys.class);
    private static final int BATCH = 500;

    private final RedisSession redis;
    private final List<NodeAddress> nodes;
    private final List<List<Ack>> batches = new ArrayList<>();

    /**
     * Groups the acknowledged writes into batches by slot.
     *
     * @param nodes the nodes that may own the keys now
     */
    WrittenKeys(RedisSession redis, List<NodeAddress> nodes, List<Ack> acks) {
        this.redis = redis;
        this.nodes = nodes;
        for (List<Ack> slotAcks :
                acks.stream().collect(Collectors.groupingBy(Ack::slot)).values()) {
            for (int from = 0; from < slotAcks.size(); from += BATCH) {
                batches.add(slotAcks.subList(from, Math.min(slotAcks.size(), from + BATCH)));
            }
        }
    }

    /** Counts the keys that are missing, have another value or cannot be read. */
    long countLost() {
        return batches.stream()
                .mapToLong(batch -> runOnOwner("GET", batch)
                        .map(values -> IntStream.range(0, batch.size())
                                .filter(i -> !values.get(i).equals(batch.get(i).value()))
                                .count())
                        .orElse((long) batch.size()))
                .sum();
    }

    /** Deletes the keys. Keys that cannot be deleted expire through their TTL. */
    void remove() {
        batches.forEach(batch -> runOnOwner("DEL", batch));
    }

    /** Tries each node until the slot's primary executes the commands. The other nodes reply with a redirection. */
    private Optional<List<String>> runOnOwner(String command, List<Ack> batch) {
        List<List<String>> commands =
                batch.stream().map(ack -> List.of(command, ack.key())).toList();
        for (NodeAddress node : nodes) {
            try {
                return Optional.of(redis.pipeline(node, commands));
            } catch (RedisCallException e) {
                LOG.debug("{} did not execute {}", node, command, e);
            }
        }
        return Optional.empty();
    }
}

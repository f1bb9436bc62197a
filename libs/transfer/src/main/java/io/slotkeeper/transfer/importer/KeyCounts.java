package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.IOException;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Counts the keys without a TTL. Keys with a TTL expire at slightly different times on the two sides, so their numbers
 * cannot be compared.
 */
final class KeyCounts {
    private static final Pattern LINE = Pattern.compile("db([0-9]{1,9}):keys=([0-9]{1,18}),expires=([0-9]{1,18})");

    private KeyCounts() {}

    /** @param keyspace a reply to {@code INFO keyspace} */
    static long persistent(ServerReply keyspace, IntPredicate databases) {
        return LINE.matcher(keyspace.text())
                .results()
                .filter(line -> databases.test(Integer.parseInt(line.group(1))))
                .mapToLong(line -> Long.parseLong(line.group(2)) - Long.parseLong(line.group(3)))
                .sum();
    }

    /** Counts the keys of the cluster or group, excluding the marker key, which must exist. */
    static long inCluster(RestoreTarget target) throws IOException {
        long keys = -1;
        for (ShardMap.Shard shard : target.shards()) {
            keys += persistent(
                    target.ask(shard, "INFO", "keyspace"),
                    database -> database == 0 || target.data().isGroup());
        }
        return keys;
    }
}

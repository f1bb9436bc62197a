package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.resp.ValuePreview;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the values of a former primary, for as long as no sync has replaced them. All methods block. */
final class ValueReader {
    private static final Pattern USED_DATABASE = Pattern.compile("^db([0-9]{1,9}):", Pattern.MULTILINE);
    private static final int SAMPLED = 5;
    private static final int EXACT = 0;
    private static final int DUMP_OVERHEAD_BYTES = 1024;
    private static final int PREVIEW_BYTES = 20 * ValuePreview.MAX_PART_BYTES;

    private final BlockingNode node;
    private final String runId;
    private final int maxBytes;
    private final String keyspace;

    /** Receives the values. */
    interface Sink {
        void accept(SavedEntry.Value value) throws IOException;
    }

    /** @param limit the length at which its dump is cut */
    private record Key(DatabaseKey key, String type, long limit) {}

    /** @param maxBytes the memory above which a value is skipped */
    ValueReader(BlockingNode node, String runId, int maxBytes) throws IOException {
        this.node = node;
        this.runId = runId;
        this.maxBytes = maxBytes;
        this.keyspace = node.run(RedisRequest.INFO_KEYSPACE).text();
    }

    /** Returns the databases that have keys, or else the first one. */
    List<Integer> usedDatabases() {
        List<Integer> used = USED_DATABASE
                .matcher(keyspace)
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .toList();
        return used.isEmpty() ? List.of(0) : used;
    }

    /** Passes on the values that can be read, and returns whether the node still has its own data. */
    boolean read(List<DatabaseKey> keys, Sink sink) throws IOException {
        // An exact size takes time in proportion to the elements, so a sample first rules out the huge keys.
        List<Key> measured =
                measure(measure(keys, SAMPLED).stream().map(Key::key).toList(), EXACT);
        List<Key> group = new ArrayList<>();
        long groupBytes = 0;
        for (Key key : measured) {
            if (groupBytes + key.limit() > maxBytes && !group.isEmpty()) {
                if (!dump(group, sink)) {
                    return false;
                }
                group.clear();
                groupBytes = 0;
            }
            group.add(key);
            groupBytes += key.limit() + PREVIEW_BYTES;
        }
        return dump(group, sink);
    }

    /** Returns the keys that are small enough. */
    private List<Key> measure(List<DatabaseKey> keys, int samples) throws IOException {
        List<RedisRequest> queries = opening();
        for (DatabaseKey key : keys) {
            queries.add(select(key));
            queries.add(RedisRequest.of("TYPE").arg(key.bytes()));
            queries.add(RedisRequest.memoryUsage(key.bytes(), samples));
        }
        List<NodeReply> replies = node.run(queries);
        List<Key> small = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            NodeReply type = replies.get(2 + 3 * i);
            long bytes = replies.get(3 + 3 * i).number();
            if (!type.isError() && bytes <= maxBytes) {
                small.add(new Key(keys.get(i), type.text(), Math.max(0, bytes) + DUMP_OVERHEAD_BYTES));
            }
        }
        return small;
    }

    /** A cluster replica serves its keys only after this command. Other servers reject it, which is harmless. */
    private static List<RedisRequest> opening() {
        return new ArrayList<>(List.of(RedisRequest.of("READONLY")));
    }

    private static RedisRequest select(DatabaseKey key) {
        return RedisRequest.of("SELECT").arg(key.database());
    }

    private boolean dump(List<Key> keys, Sink sink) throws IOException {
        List<RedisRequest> queries = opening();
        for (Key each : keys) {
            List<byte[]> words = ValuePreview.command(each.type(), each.key().bytes());
            RedisRequest preview = RedisRequest.of(new String(words.get(0), StandardCharsets.US_ASCII));
            words.stream().skip(1).forEach(preview::arg);
            queries.add(select(each.key()));
            queries.add(RedisRequest.of("PTTL").arg(each.key().bytes()));
            queries.add(RedisRequest.of("DUMP").arg(each.key().bytes()).cutReplyAfter(each.limit()));
            queries.add(preview.cutReplyAfter(PREVIEW_BYTES));
        }
        queries.add(RedisRequest.of("INFO"));
        long now = System.currentTimeMillis();
        List<NodeReply> replies = node.run(queries);
        if (!hasOwnData(replies.getLast().text())) {
            return false;
        }
        List<Key> underestimated = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            NodeReply ttl = replies.get(2 + 4 * i);
            NodeReply dump = replies.get(3 + 4 * i);
            Key key = keys.get(i);
            if (dump.bytes().length >= key.limit()) {
                // A module need not report the memory of its values.
                if (key.limit() < maxBytes) {
                    underestimated.add(new Key(key.key(), key.type(), maxBytes));
                }
            } else if (!ttl.isError() && !dump.isError()) {
                sink.accept(new SavedEntry.Value(
                        key.key(),
                        dump.isAbsent() ? "none" : key.type(),
                        ttl.number() < 0 ? 0 : now + ttl.number(),
                        dump.isAbsent() ? "" : ValuePreview.of(parts(replies.get(4 + 4 * i))),
                        new String(dump.bytes(), StandardCharsets.ISO_8859_1)));
            }
        }
        for (Key key : underestimated) {
            if (!dump(List.of(key), sink)) {
                return false;
            }
        }
        return true;
    }

    /** A sync empties the node first. A key that is missing for that reason must not be saved as deleted. */
    private boolean hasOwnData(String text) {
        InfoReply info = InfoReply.parse(text);
        boolean emptied = USED_DATABASE.matcher(keyspace).find()
                && !USED_DATABASE.matcher(text).find();
        return info.text("run_id").equals(runId) && !info.hasReplicatedData() && !emptied;
    }

    private static Stream<byte[]> parts(NodeReply reply) {
        return reply.size() == 0
                ? Stream.of(reply.bytes())
                : reply.elements().stream().flatMap(ValueReader::parts);
    }
}

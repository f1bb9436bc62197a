package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.importer.ValueComparison.Side;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Compares keys of one source server with the cluster: type, expiry time and content. Small values with equal {@code DUMP} payloads are equal. All other
 * values are compared element by element. Used by one thread.
 */
final class KeyComparison implements Closeable {
    /** The number of keys that {@link #compare} takes at a time. */
    static final int PAGE = 100;

    private static final long SMALL_BYTES = 64 * 1024;
    private static final long TTL_TOLERANCE_MILLIS = 1000;
    /** The size of the RDB version and the checksum at the end of a payload. */
    private static final int PAYLOAD_TRAILER = 10;

    private static final String NO_KEY = "none";

    private final SourceReader source;
    private final RestoreTarget target;
    private final Databases databases;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    /** The target's database that the {@link #links} have selected. */
    private int selected;

    /** The result for one key. */
    enum Outcome {
        SAME(""),
        /** No difference was found, but not all of the content was compared. */
        PARTLY_COMPARED(""),
        MISSING("missing in the "),
        SURPLUS("not in the source"),
        TYPE("the type differs"),
        TTL("the TTL differs"),
        CONTENT("the content differs");

        private final String text;

        Outcome(String text) {
            this.text = text;
        }

        boolean differs() {
            return !text.isEmpty();
        }

        String text(DataScope target) {
            return this == MISSING ? text + target.kind() : text;
        }
    }

    /**
     * @param bytes the key's memory usage; -1 if unknown
     */
    private record KeyInfo(String type, long ttlMillis, long expiresAtMillis, long bytes) {
        boolean isSmall() {
            return bytes >= 0 && bytes <= SMALL_BYTES;
        }

        boolean isAboutToExpire() {
            return ttlMillis >= 0 && ttlMillis <= TTL_TOLERANCE_MILLIS;
        }
    }

    KeyComparison(SourceReader source, RestoreTarget target, Databases databases) {
        this.source = source;
        this.target = target;
        this.databases = databases;
    }

    SourceReader source() {
        return source;
    }

    /**
     * Compares keys of one database, and retries while either side is unavailable.
     *
     * @param quick compare large values only by their length
     */
    Map<SourceKey, Outcome> compare(List<SourceKey> keys, boolean quick, Runnable keepAlive) throws IOException {
        return target.withRetries(() -> {
            try {
                return compareOnce(keys, quick, keepAlive);
            } catch (IOException e) {
                close();
                keepAlive.run();
                throw e;
            }
        });
    }

    private Map<SourceKey, Outcome> compareOnce(List<SourceKey> keys, boolean quick, Runnable keepAlive)
            throws IOException {
        List<Side> sourceSide = new ArrayList<>();
        List<Side> targetSide = new ArrayList<>();
        for (SourceKey key : keys) {
            byte[] name = databases.targetName(key);
            sourceSide.add(new Side(source.link(key.database()), key.name()));
            targetSide.add(
                    new Side(link(target.owner(KeySlot.of(name)), databases.targetDatabase(key.database())), name));
        }
        List<KeyInfo> atSource = keyInfo(sourceSide);
        List<KeyInfo> atTarget = keyInfo(targetSide);
        List<Integer> small = IntStream.range(0, keys.size())
                .filter(i -> atSource.get(i).isSmall() && atTarget.get(i).isSmall())
                .boxed()
                .toList();
        Set<Integer> samePayload = samePayloads(small, sourceSide, targetSide);
        Map<SourceKey, Outcome> outcomes = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            KeyInfo keyInfo = atSource.get(i);
            Optional<Outcome> outcome = compareKeyInfo(keyInfo, atTarget.get(i));
            if (outcome.isEmpty() && !samePayload.contains(i)) {
                ValueComparison values = new ValueComparison(sourceSide.get(i), targetSide.get(i), keepAlive);
                outcome = Optional.of(compareContent(values, keyInfo.type(), quick && !keyInfo.isSmall()));
            }
            outcomes.put(keys.get(i), outcome.orElse(Outcome.SAME));
        }
        return outcomes;
    }

    private NodeLink link(ShardNode node, int database) throws IOException {
        if (database != selected) {
            closeTargetLinks();
            selected = database;
        }
        NodeLink link = links.get(node);
        if (link == null) {
            link = target.connect(node, database);
            links.put(node, link);
        }
        return link;
    }

    private static List<KeyInfo> keyInfo(List<Side> keys) throws IOException {
        for (Side key : keys) {
            key.link().send(RespWriter.bytes("TIME"));
            key.send("PTTL", List.of());
            key.send("TYPE", List.of());
            key.send("MEMORY USAGE", List.of());
        }
        List<KeyInfo> keyInfo = new ArrayList<>();
        for (Side key : keys) {
            ServerReply time = key.read();
            long ttl = key.read().integer();
            ServerReply type = key.read();
            if (time.isError() || type.isError()) {
                throw new RestoreFailure(key.link().node() + " refuses TIME or TYPE, which --verify needs");
            }
            // The size is optional, because the user may not be allowed to run MEMORY USAGE.
            long bytes = key.link().read().integer();
            keyInfo.add(new KeyInfo(type.text(), ttl, ttl < 0 ? 0 : KeyReader.millis(time) + ttl, bytes));
        }
        return keyInfo;
    }

    private static Set<Integer> samePayloads(List<Integer> indexes, List<Side> sourceSide, List<Side> targetSide)
            throws IOException {
        for (int i : indexes) {
            sourceSide.get(i).send("DUMP", List.of());
            targetSide.get(i).send("DUMP", List.of());
        }
        Set<Integer> same = new HashSet<>();
        for (int i : indexes) {
            ServerReply one = sourceSide.get(i).read();
            byte[] other = targetSide.get(i).read().bytes();
            int end = other.length - PAYLOAD_TRAILER;
            if (!one.isError()
                    && end > 0
                    && one.bytes().length == other.length
                    && Arrays.equals(one.bytes(), 0, end, other, 0, end)) {
                same.add(i);
            }
        }
        return same;
    }

    /** Compares existence, type and TTL. Returns empty if the result depends on the content. */
    private static Optional<Outcome> compareKeyInfo(KeyInfo sourceSide, KeyInfo targetSide) {
        if (targetSide.type().equals(NO_KEY)) {
            return Optional.of(
                    sourceSide.type().equals(NO_KEY) || sourceSide.isAboutToExpire() ? Outcome.SAME : Outcome.MISSING);
        }
        if (sourceSide.type().equals(NO_KEY)) {
            return Optional.of(targetSide.isAboutToExpire() ? Outcome.SAME : Outcome.SURPLUS);
        }
        if (!sourceSide.type().equals(targetSide.type())) {
            return Optional.of(Outcome.TYPE);
        }
        return Math.abs(sourceSide.expiresAtMillis() - targetSide.expiresAtMillis()) > TTL_TOLERANCE_MILLIS
                ? Optional.of(Outcome.TTL)
                : Optional.empty();
    }

    private static Outcome compareContent(ValueComparison values, String type, boolean lengthOnly) throws IOException {
        if (!ValueComparison.supports(type)) {
            // Equal values of a module may have different payloads.
            return Outcome.PARTLY_COMPARED;
        }
        if (lengthOnly) {
            return values.hasSameLength(type) ? Outcome.PARTLY_COMPARED : Outcome.CONTENT;
        }
        return values.hasSameContent(type) ? Outcome.SAME : Outcome.CONTENT;
    }

    /** Closes all connections; the next comparison opens new ones. */
    @Override
    public void close() {
        source.close();
        closeTargetLinks();
    }

    private void closeTargetLinks() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}

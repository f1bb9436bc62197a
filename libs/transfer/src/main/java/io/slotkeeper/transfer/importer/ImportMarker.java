package io.slotkeeper.transfer.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.core.protocol.UnfinishedImport;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The marker key that exists in the cluster while an import is incomplete. It shows operators, backups and the next
 * import that some data is missing.
 */
public final class ImportMarker {
    /** The name of the key. */
    public static final String NAME = UnfinishedImport.KEY;

    static final byte[] KEY = NAME.getBytes(StandardCharsets.US_ASCII);
    private static final long LIVENESS_TIMEOUT_MILLIS = 3_000;
    private static final long POLL_MILLIS = 200;
    /** If the command is killed, the stored positions are at most this old. */
    private static final long POSITION_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Logger LOG = LoggerFactory.getLogger(ImportMarker.class);

    private final ImportContext context;
    private final RestoreTarget target;
    private Map<String, String> fence = Map.of();
    private List<String> zeroMaxLag = List.of();
    private Supplier<List<SourcePosition>> positions = List::of;
    private List<SourcePosition> stored = List.of();
    private long storedNanos;
    private long writeCount;

    ImportMarker(ImportContext context) {
        this.context = context;
        this.target = context.target();
    }

    /**
     * The state that an unfinished import has left in the marker.
     *
     * @param source the address of its source
     * @param fence the source servers that it has fenced, with their previous {@code min-replicas-to-write}
     * @param zeroMaxLag those of the fenced servers whose previous {@code min-replicas-max-lag} is 0
     * @param match its key pattern
     * @param positions the imported positions; empty if the marker lacks them
     */
    record EarlierImport(
            String source,
            Map<String, String> fence,
            List<String> zeroMaxLag,
            Optional<String> match,
            Optional<List<SourcePosition>> positions) {}

    /**
     * Returns the state of an unfinished import, if there is one.
     *
     * @throws IOException if that import is still running
     */
    Optional<EarlierImport> findEarlierImport() throws IOException, InterruptedException {
        String first = read();
        if (first.isEmpty()) {
            return Optional.empty();
        }
        for (long waited = 0; waited < LIVENESS_TIMEOUT_MILLIS; waited += POLL_MILLIS) {
            // A running import rewrites its marker within this time.
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            String now = read();
            if (!now.equals(first)) {
                throw new IOException(
                        "another import into this " + target.data().kind() + " is running: " + now);
            }
        }
        JsonNode marker = Json.parse(first);
        Map<String, String> fenced = new TreeMap<>();
        marker.path("fence")
                .properties()
                .forEach(node -> fenced.put(node.getKey(), node.getValue().asText()));
        List<SourcePosition> reached = Json.elements(marker.path("positions"))
                .map(each -> new SourcePosition(
                        each.path("address").asText(),
                        each.path("runId").asText(),
                        each.path("replicationId").asText(),
                        each.path("offset").asLong()))
                .toList();
        return Optional.of(new EarlierImport(
                Json.text(marker.path("source")),
                fenced,
                Json.elements(marker.path("zeroMaxLag")).map(JsonNode::asText).toList(),
                Optional.ofNullable(marker.path("match").textValue()),
                marker.has("positions") ? Optional.of(reached) : Optional.empty()));
    }

    /** Returns whether a key of the target is the marker. */
    static boolean is(int database, byte[] name) {
        return database == 0 && Arrays.equals(name, KEY);
    }

    boolean exists() throws IOException {
        return !read().isEmpty();
    }

    /** Makes all later writes of the marker store the positions of these servers. */
    void track(SourceServers servers) {
        positions = servers::positions;
    }

    private String read() throws IOException {
        return target.withRetries(() -> ask("GET", NAME)).text();
    }

    /** Stores the servers that are about to be fenced, with their previous settings. */
    void recordFence(Map<String, String> previousSettings, List<String> zeroMaxLagServers) throws IOException {
        fence = previousSettings;
        zeroMaxLag = zeroMaxLagServers;
        write();
    }

    /** Records that the fence has been lifted. The next write stores the change. */
    void forgetFence() {
        fence = Map.of();
        zeroMaxLag = List.of();
    }

    /** Writes the marker. It is called about once a second, which shows that the import is alive. */
    void write() throws IOException {
        String text = nextValue();
        context.waits()
                .during(target.data() + " to accept writes", () -> target.withRetries(() -> ask("SET", NAME, text)));
    }

    /** Keeps the stored positions recent between two regular writes. */
    void writeIfAdvanced() throws IOException {
        if (System.nanoTime() - storedNanos > POSITION_INTERVAL_NANOS && !stored.equals(positions.get())) {
            write();
        }
    }

    /** Stores the final positions of an import that has failed, if the cluster accepts the write at once. */
    void tryWrite() {
        try {
            ask("SET", NAME, nextValue());
        } catch (IOException e) {
            LOG.debug("Could not update the import marker; it keeps its earlier positions", e);
        }
    }

    /**
     * Returns the next value of the marker. Agents read only its beginning, so the source and the counter come first.
     */
    private String nextValue() {
        writeCount++;
        stored = positions.get();
        storedNanos = System.nanoTime();
        Map<String, Object> marker = new LinkedHashMap<>();
        marker.put("source", context.options().address().toString());
        marker.put("process", ProcessHandle.current().pid());
        marker.put("beat", writeCount);
        marker.put("fence", fence);
        if (!zeroMaxLag.isEmpty()) {
            marker.put("zeroMaxLag", zeroMaxLag);
        }
        context.databases().pattern().ifPresent(pattern -> marker.put("match", pattern));
        marker.put("positions", stored);
        return Json.write(marker);
    }

    /**
     * Deletes the marker, which declares the import complete.
     *
     * @return false if the marker's primary has just failed and may have lost keys
     */
    boolean remove() throws IOException {
        try {
            ask("DEL", NAME);
            return true;
        } catch (IOException e) {
            if (RefusedByNodeException.isAuthError(e)) {
                throw e;
            }
            return false;
        }
    }

    private ServerReply ask(String... words) throws IOException {
        try (NodeLink link = target.connect(target.owner(KeySlot.of(KEY)), 0)) {
            return link.require(words);
        }
    }
}

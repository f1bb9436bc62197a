package io.slotkeeper.transfer.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.core.protocol.UnfinishedImport;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
public final class ImportMark {
    /** The name of the key. */
    public static final String NAME = UnfinishedImport.KEY;

    static final byte[] KEY = NAME.getBytes(StandardCharsets.US_ASCII);
    private static final long BEAT_MILLIS = 3_000;
    private static final long POLL_MILLIS = 200;
    /** If the command is killed, the stored positions are at most this old. */
    private static final long ADVANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Logger LOG = LoggerFactory.getLogger(ImportMark.class);

    private final RestoreTarget target;
    private final String source;
    private final Optional<String> match;
    private Map<String, String> fence = Map.of();
    private Supplier<List<SourcePosition>> positions = List::of;
    private List<SourcePosition> stored = List.of();
    private long storedNanos;
    private long beat;

    ImportMark(RestoreTarget target, SourceAddress source, Optional<String> match) {
        this.match = match;
        this.target = target;
        this.source = source.toString();
    }

    /**
     * The state that an unfinished import has left in the marker.
     *
     * @param source the address of its source
     * @param fence the source servers that it has fenced, with their previous {@code min-replicas-to-write}
     * @param match its key pattern
     * @param positions the imported positions; release 0.2 did not store them
     */
    record Rest(
            String source,
            Map<String, String> fence,
            Optional<String> match,
            Optional<List<SourcePosition>> positions) {}

    /**
     * Returns the state of an unfinished import, if there is one.
     *
     * @throws IOException if that import is still running
     */
    Optional<Rest> rest() throws IOException, InterruptedException {
        String first = read();
        if (first.isEmpty()) {
            return Optional.empty();
        }
        for (long waited = 0; waited < BEAT_MILLIS; waited += POLL_MILLIS) {
            // A running import rewrites its marker within this time.
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            String now = read();
            if (!now.equals(first)) {
                throw new IOException("another import into this cluster is running: " + now);
            }
        }
        JsonNode mark = Json.parse(first);
        Map<String, String> fenced = new TreeMap<>();
        mark.path("fence")
                .properties()
                .forEach(node -> fenced.put(node.getKey(), node.getValue().asText()));
        List<SourcePosition> reached = Json.elements(mark.path("positions"))
                .map(each -> new SourcePosition(
                        each.path("address").asText(),
                        each.path("runId").asText(),
                        each.path("replicationId").asText(),
                        each.path("offset").asLong()))
                .toList();
        return Optional.of(new Rest(
                Json.text(mark.path("source")),
                fenced,
                Optional.ofNullable(mark.path("match").textValue()),
                mark.has("positions") ? Optional.of(reached) : Optional.empty()));
    }

    boolean exists() throws IOException {
        return !read().isEmpty();
    }

    /** Makes all later writes of the marker store the positions of these servers. */
    void track(SourceServers servers) {
        positions = servers::positions;
    }

    private String read() throws IOException {
        return target.patiently(() -> ask("GET", NAME)).text();
    }

    /** Stores the servers that are about to be fenced, with their previous settings. */
    void fences(Map<String, String> before) throws IOException {
        fence = before;
        write();
    }

    /** Records that the fence has been lifted. The next write stores the change. */
    void forgetFence() {
        fence = Map.of();
    }

    /** Writes the marker. It is called about once a second, which shows that the import is alive. */
    void write() throws IOException {
        String text = next();
        target.patiently(() -> ask("SET", NAME, text));
    }

    /** Keeps the stored positions recent between two regular writes. */
    void writeIfAdvanced() throws IOException {
        if (System.nanoTime() - storedNanos > ADVANCE_NANOS && !stored.equals(positions.get())) {
            write();
        }
    }

    /** Stores the final positions of an import that has failed, if the cluster accepts the write at once. */
    void tryWrite() {
        try {
            ask("SET", NAME, next());
        } catch (IOException e) {
            LOG.debug("Could not update the import marker; it keeps its earlier positions", e);
        }
    }

    /**
     * Returns the next value of the marker. Agents read only its beginning, so the source and the counter come first.
     */
    private String next() {
        beat++;
        stored = positions.get();
        storedNanos = System.nanoTime();
        Map<String, Object> mark = new LinkedHashMap<>();
        mark.put("source", source);
        mark.put("process", ProcessHandle.current().pid());
        mark.put("beat", beat);
        mark.put("fence", fence);
        match.ifPresent(pattern -> mark.put("match", pattern));
        mark.put("positions", stored.stream().map(ImportMark::fields).toList());
        return Json.write(mark);
    }

    private static Map<String, Object> fields(SourcePosition position) {
        return Map.of(
                "address", position.address(),
                "runId", position.runId(),
                "replicationId", position.replicationId(),
                "offset", position.offset());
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
            if (e instanceof RefusedByNodeException refused && refused.isForGood()) {
                throw e;
            }
            return false;
        }
    }

    private Answer ask(String... words) throws IOException {
        try (NodeLink link = NodeLink.open(target.owner(KeySlot.of(KEY)), target.access())) {
            return link.require(words);
        }
    }
}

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
 * A key of the cluster that is there as long as an import is not complete: it tells people, backups and the next import that some of the data are
 * missing.
 */
public final class ImportMark {
    /** Its name. */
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
     * What an import has left.
     *
     * @param source its address
     * @param fence servers that it has told to refuse writes, with their former setting
     * @param match its key pattern
     * @param positions how far it has come; release 0.2 did not store them
     */
    record Rest(
            String source,
            Map<String, String> fence,
            Optional<String> match,
            Optional<List<SourcePosition>> positions) {}

    /**
     * Looks for an import that has not ended.
     *
     * @throws IOException if it still runs
     */
    Optional<Rest> rest() throws IOException, InterruptedException {
        String first = read();
        if (first.isEmpty()) {
            return Optional.empty();
        }
        for (long waited = 0; waited < BEAT_MILLIS; waited += POLL_MILLIS) {
            // An import that still runs renews its mark within this time.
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

    /** From now on the marker stores the positions of these servers. */
    void track(SourceServers servers) {
        positions = servers::positions;
    }

    private String read() throws IOException {
        return target.patiently(() -> ask("GET", NAME)).text();
    }

    /** Names the servers that are about to refuse writes. */
    void fences(Map<String, String> before) throws IOException {
        fence = before;
        write();
    }

    /** The fence has been lifted; the next write stores that. */
    void forgetFence() {
        fence = Map.of();
    }

    /** Writes it; about once a second, as a sign of life. */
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
            LOG.debug("The marker keeps its earlier positions", e);
        }
    }

    /** Agents read only the beginning, so the source and the counter come first. */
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
     * All is there.
     *
     * @return false if its primary has failed just now, and may have taken keys with it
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

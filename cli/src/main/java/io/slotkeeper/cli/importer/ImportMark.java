package io.slotkeeper.cli.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.cli.backup.RestoreTarget;
import io.slotkeeper.cli.node.NodeLink;
import io.slotkeeper.cli.node.RefusedByNodeException;
import io.slotkeeper.cli.output.Json;
import io.slotkeeper.core.resp.Answer;
import io.slotkeeper.core.slot.KeySlot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A key of the cluster that is there as long as an import is not complete: it tells people, backups and the next import that some of the data are
 * missing.
 */
public final class ImportMark {
    /** Its name. */
    public static final String NAME = "slotkeeper:import";

    static final byte[] KEY = NAME.getBytes(StandardCharsets.US_ASCII);
    private static final long BEAT_MILLIS = 3_000;
    private static final long POLL_MILLIS = 200;

    private final RestoreTarget target;
    private final String source;
    private Map<String, String> fence = Map.of();
    private long beat;

    ImportMark(RestoreTarget target, SourceAddress source) {
        this.target = target;
        this.source = source.toString();
    }

    /**
     * What an import has left.
     *
     * @param source its address
     * @param fence servers that it has told to refuse writes, with their former setting
     */
    record Rest(String source, Map<String, String> fence) {}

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
        return Optional.of(new Rest(Json.text(mark.path("source")), fenced));
    }

    private String read() throws IOException {
        return target.patiently(() -> ask("GET", NAME)).text();
    }

    /** Names the servers that are about to refuse writes. */
    void fences(Map<String, String> before) throws IOException {
        fence = before;
        write();
    }

    /** Writes it; about once a second, as a sign of life. */
    void write() throws IOException {
        beat++;
        Map<String, Object> mark = new LinkedHashMap<>();
        mark.put("source", source);
        mark.put("process", ProcessHandle.current().pid());
        mark.put("beat", beat);
        mark.put("fence", fence);
        target.patiently(() -> ask("SET", NAME, Json.write(mark)));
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

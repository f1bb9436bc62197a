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
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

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
        return ask("GET", NAME).text();
    }

    /** Names the servers that are about to refuse writes. */
    void fences(Map<String, String> before) throws IOException, InterruptedException {
        fence = before;
        write();
    }

    /** Writes it; about once a second, as a sign of life. */
    void write() throws IOException, InterruptedException {
        beat++;
        Map<String, Object> mark = new LinkedHashMap<>();
        mark.put("source", source);
        mark.put("process", ProcessHandle.current().pid());
        mark.put("beat", beat);
        mark.put("fence", fence);
        set(Json.write(mark));
    }

    /** A primary that is fenced or replaced just now is no reason to end hours of work. */
    private void set(String value) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                ask("SET", NAME, value);
                return;
            } catch (IOException e) {
                boolean forGood =
                        e instanceof RefusedByNodeException refused && (refused.isForGood() || refused.isFull());
                if (forGood || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // The node, or its successor, may take it by then.
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                target.refresh();
            }
        }
    }

    /** All is there. */
    void remove() throws IOException {
        ask("DEL", NAME);
    }

    private Answer ask(String... words) throws IOException {
        try (NodeLink link = NodeLink.open(target.owner(KeySlot.of(KEY)), target.access())) {
            return link.require(words);
        }
    }
}

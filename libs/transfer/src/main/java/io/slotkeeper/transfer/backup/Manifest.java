package io.slotkeeper.transfer.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backup consists of. Written last: without it there is no backup. Readers pass over what they do not know; a form that they could
 * not read at all gets another {@code format}.
 *
 * @param format 1
 * @param version of the slot map
 * @param begun when the nodes began, as ISO 8601 has it
 * @param ended when all was there
 * @param dumps one for each shard
 * @param declared what all nodes had alike; null in a manifest of the first release, and for the dump of a single server
 */
public record Manifest(int format, long version, String begun, String ended, List<Dump> dumps, Declarations declared) {
    /** Its name beside the dumps. */
    public static final String NAME = "manifest.json";

    /** The form that this release writes. */
    static final int FORMAT = 1;

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * The dump of one shard.
     *
     * @param shard its id then
     * @param slots that it owned, as {@code 0-5460}: what the dump holds of others does not count
     * @param files names of the files that make up the dump, in their order
     * @param bytes of all files
     * @param sha256 of all files, one behind the other; empty when it is not known
     * @param node where it was taken
     * @param role of that node
     * @param server name and version
     * @param history replication id at that moment
     * @param offset in that history
     */
    public record Dump(
            String shard,
            String slots,
            List<String> files,
            long bytes,
            String sha256,
            String node,
            String role,
            String server,
            String history,
            long offset) {
        /** Describes an RDB file without a manifest. */
        static Dump ofFile(String label, String name, long bytes) {
            return new Dump(label, SlotSet.all().toString(), List.of(name), bytes, "", "", "", "", "", 0);
        }
    }

    /** Describes RDB files that servers wrote themselves. All of their keys count. */
    static Manifest ofRdbs(List<Dump> dumps) {
        return new Manifest(FORMAT, 0, "", "", dumps, null);
    }

    /** Returns a copy that is safe to print. */
    public Manifest withoutPasswordHashes() {
        return new Manifest(format, version, begun, ended, dumps, declarations().withoutPasswordHashes());
    }

    /** Like {@link #declared}, but never null. */
    public Declarations declarations() {
        return Objects.requireNonNullElse(declared, Declarations.NONE);
    }

    /** Throws unless every RDB is fully described and every slot belongs to exactly one of them. */
    void requireConsistent() throws IOException {
        SlotSet covered = SlotSet.empty();
        for (Dump dump : dumps) {
            if (dump == null
                    || Stream.of(dump.shard(), dump.slots(), dump.files(), dump.sha256())
                            .anyMatch(Objects::isNull)) {
                throw new IOException("an entry is incomplete");
            }
            SlotSet slots = slots(dump);
            if (covered.intersects(slots)) {
                throw new IOException("it lists the slots " + covered.intersect(slots) + " twice");
            }
            covered = covered.union(slots);
        }
        if (!covered.equals(SlotSet.all())) {
            throw new IOException(
                    "it lists no RDB for the slots " + SlotSet.all().minus(covered));
        }
    }

    private static SlotSet slots(Dump dump) throws IOException {
        try {
            return SlotSet.parse(dump.slots());
        } catch (IllegalArgumentException e) {
            throw new IOException("the slots of " + dump.shard() + " are invalid", e);
        }
    }

    /** As JSON. */
    public String json() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a manifest is always to be written", e);
        }
    }

    static Manifest parse(byte[] json) throws IOException {
        try {
            return Optional.ofNullable(JSON.readValue(json, Manifest.class))
                    .orElseThrow(() -> new IOException("it is empty"));
        } catch (JsonProcessingException e) {
            // The parser's own message quotes the input, which holds password hashes.
            throw new IOException("it is not the expected JSON", e);
        }
    }

    /** Of all dumps. */
    public long bytes() {
        return dumps.stream().mapToLong(Dump::bytes).sum();
    }
}

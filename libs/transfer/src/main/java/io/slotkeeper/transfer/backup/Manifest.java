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
 * Describes the contents of a backup. It is written last, so a backup without a manifest is incomplete. Readers ignore
 * unknown fields; an incompatible change needs a new {@code format}.
 *
 * @param format the format version, currently 1
 * @param version the slot map version
 * @param begun when the nodes started their snapshots, in ISO 8601
 * @param ended when all RDBs were complete, in ISO 8601
 * @param dumps one RDB for each shard
 * @param declared the managed users, settings and functions; null in a manifest of the first release, and for plain RDB
 *     files
 */
public record Manifest(int format, long version, String begun, String ended, List<Dump> dumps, Declarations declared) {
    /** The file name of the manifest, which is stored next to the RDBs. */
    public static final String NAME = "manifest.json";

    /** The format that this release writes. */
    static final int FORMAT = 1;

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * Describes the RDB of one shard.
     *
     * @param shard the shard's ID at the time of the backup
     * @param slots the slots that the shard owned, such as {@code 0-5460}; keys of other slots in the RDB are ignored
     * @param files the names of the files that make up the RDB, in order
     * @param bytes the total size of the files
     * @param sha256 the hash of the concatenated files; empty if unknown
     * @param node the address of the node that provided the RDB
     * @param role the role of that node
     * @param server the server's name and version
     * @param history the replication ID at the time of the snapshot
     * @param offset the replication offset of the snapshot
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

    /** Returns the manifest as JSON. */
    public String json() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the manifest cannot be serialized", e);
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

    /** Returns the total size of all RDBs. */
    public long bytes() {
        return dumps.stream().mapToLong(Dump::bytes).sum();
    }
}

package io.slotkeeper.transfer.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.safety.StreamOffset;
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
 * @param format 1 for a cluster, and 2 for a group, which releases that restore only database 0 therefore refuse
 * @param group the name of the group; null for a cluster, and for plain RDB files
 * @param version the slot map version
 * @param begun when the nodes started their snapshots, in ISO 8601
 * @param ended when all RDBs were complete, in ISO 8601
 * @param dumps one RDB for each shard
 * @param declared the managed users, settings and functions; null in a manifest of the first release, and for plain RDB
 *     files
 * @param indexes the names of the search indexes; null if there are none, and before release 0.5
 */
public record Manifest(
        int format,
        String group,
        long version,
        String begun,
        String ended,
        List<Dump> dumps,
        SavedDeclarations declared,
        List<String> indexes) {
    /** The file name of the manifest, which is stored next to the RDBs. */
    public static final String NAME = "manifest.json";

    /** The format of a cluster's backup. */
    static final int FORMAT = 1;

    /** The format of a group's backup. It names the group, and has one RDB without slots. */
    static final int GROUP_FORMAT = 2;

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
     * @param keys the number of keys; null before release 0.4
     * @param identity names of the shard's data, of which the first never changes; null before release 0.4. See {@link Catalog}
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
            long offset,
            Long keys,
            List<String> identity) {
        /** Describes an RDB file without a manifest. */
        static Dump ofFile(String label, String name, long bytes) {
            return new Dump(label, SlotSet.all().toString(), List.of(name), bytes, "", "", "", "", "", 0, null, null);
        }

        /** Returns all names of the data. Without a recorded identity, that is only the replication stream of the snapshot. */
        List<String> dataNames() {
            return Stream.concat(
                            Stream.ofNullable(identity).flatMap(List::stream),
                            Stream.ofNullable(history).map(StreamOffset::streamOf))
                    .filter(name -> name != null && !name.isEmpty())
                    .toList();
        }
    }

    /** Describes RDB files that servers wrote themselves. All of their keys count. */
    static Manifest ofRdbs(List<Dump> dumps) {
        return new Manifest(FORMAT, null, 0, "", "", dumps, null, null);
    }

    /** Returns a copy that is safe to print. */
    public Manifest withoutPasswordHashes() {
        return new Manifest(
                format, group, version, begun, ended, dumps, declarations().withoutPasswordHashes(), indexes);
    }

    /** Returns the name of the group; empty unless this is a group's backup. */
    public Optional<String> groupName() {
        return Optional.ofNullable(group);
    }

    /** Like {@link #declared}, but never null. */
    public SavedDeclarations declarations() {
        return Objects.requireNonNullElse(declared, SavedDeclarations.NONE);
    }

    /** Like {@link #indexes}, but never null. */
    List<String> indexNames() {
        return Objects.requireNonNullElse(indexes, List.of());
    }

    /** Throws unless every RDB is fully described and every slot belongs to exactly one of them. */
    void requireConsistent() throws IOException {
        if ((format == GROUP_FORMAT)
                != groupName().filter(GroupReport.NAME.asMatchPredicate()).isPresent()) {
            throw new IOException("its group does not match its format");
        }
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
        ObjectNode json = JSON.valueToTree(this);
        if (indexes == null) {
            json.remove("indexes");
        }
        if (group == null) {
            json.remove("group");
        } else {
            json.path("dumps").forEach(dump -> ((ObjectNode) dump).remove("slots"));
        }
        try {
            return JSON.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the manifest cannot be serialized", e);
        }
    }

    static Manifest parse(byte[] json) throws IOException {
        try {
            Manifest manifest = Optional.ofNullable(JSON.readValue(json, Manifest.class))
                    .orElseThrow(() -> new IOException("it is empty"));
            if (manifest.format != GROUP_FORMAT) {
                return manifest;
            }
            // Add what the JSON of a group omits: its RDB covers all slots.
            JsonNode tree = JSON.readTree(json);
            tree.path("dumps")
                    .valueStream()
                    .filter(JsonNode::isObject)
                    .forEach(dump ->
                            ((ObjectNode) dump).put("slots", SlotSet.all().toString()));
            return JSON.treeToValue(tree, Manifest.class);
        } catch (JsonProcessingException e) {
            // The parser's own message quotes the input, which holds password hashes.
            throw new IOException("it is not the expected JSON", e);
        }
    }

    /** Returns the total size of all RDBs. */
    public long bytes() {
        return dumps.stream().mapToLong(Dump::bytes).sum();
    }

    /** Returns the number of keys; empty before release 0.4. */
    public Optional<Long> keys() {
        return dumps.stream().anyMatch(dump -> dump.keys() == null)
                ? Optional.empty()
                : Optional.of(dumps.stream().mapToLong(Dump::keys).sum());
    }

    boolean hasKnownFormat() {
        return (format == FORMAT || format == GROUP_FORMAT) && dumps != null;
    }

    Optional<Dump> dumpOf(String shard) {
        return dumps.stream().filter(dump -> dump.shard().equals(shard)).findFirst();
    }
}

package io.slotkeeper.agent.gate;

import io.slotkeeper.agent.gate.RestoreScanner.Fingerprint;
import io.slotkeeper.agent.node.Digests;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers the most recently imported keys and their fingerprints, evicting the oldest beyond a fixed limit. Also
 * caches whether the node has replicas.
 */
final class RecentImports {
    private static final int MAX_KEYS = 20_000;

    /** How long the finding that the node has no replicas is cached. */
    private static final long NO_REPLICAS_CACHE_NANOS = 1_000_000_000;

    private static final int DIGEST_BYTES = 32;

    private final SequencedMap<ByteBuffer, Copy> copies = new LinkedHashMap<>();
    private long noReplicasUntil = System.nanoTime();

    /**
     * A key as it was imported.
     *
     * @param acknowledged whether the source has received OK; until then the source keeps its copy and redirects no
     *     client to this node
     */
    record Copy(Fingerprint fingerprint, boolean acknowledged) {}

    void recordImport(Buffer key, Fingerprint fingerprint) {
        copies.putLast(shortName(key), new Copy(fingerprint, false));
        if (copies.size() > MAX_KEYS) {
            copies.pollFirstEntry();
        }
    }

    void markAcknowledged(Buffer key) {
        copies.computeIfPresent(shortName(key), (name, copy) -> new Copy(copy.fingerprint(), true));
    }

    /** Returns whether the node recently had no replicas, so that there is no replica to wait for. */
    boolean hasNoReplicas() {
        return System.nanoTime() - noReplicasUntil < 0;
    }

    /** Records whether the node currently has no replicas. */
    void setNoReplicas(boolean noReplicas) {
        noReplicasUntil = System.nanoTime() + (noReplicas ? NO_REPLICAS_CACHE_NANOS : 0);
    }

    Optional<Copy> find(Buffer key) {
        return Optional.ofNullable(copies.get(shortName(key)));
    }

    /** Returns the key name, or its digest if the name is long, because long names would fill the heap. */
    private static ByteBuffer shortName(Buffer key) {
        byte[] name = key.getBytes();
        return ByteBuffer.wrap(name.length < DIGEST_BYTES ? name : Digests.of("SHA-256", name));
    }
}

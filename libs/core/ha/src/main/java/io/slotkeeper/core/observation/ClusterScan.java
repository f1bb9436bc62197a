package io.slotkeeper.core.observation;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A value that takes a scan of all nodes, and that many nodes' heartbeats ask for. In a large cluster the result is reused
 * for one heartbeat interval, so it may decide only when something happens, and never whether it is safe.
 *
 * @param <T> the result of the scan
 */
public final class ClusterScan<T> {
    /** Up to this number of nodes, every call scans again. */
    private static final int SMALL_CLUSTER_NODES = 32;

    private static final long REUSE_MILLIS = 100;

    private final ClusterModel model;
    private final Supplier<T> scan;
    private Optional<T> result = Optional.empty();
    private long scannedNanos;

    public ClusterScan(ClusterModel model, Supplier<T> scan) {
        this.model = model;
        this.scan = scan;
    }

    /** Returns the result of a recent scan. */
    public T get() {
        if (result.isEmpty()
                || model.state().map().nodeCount() <= SMALL_CLUSTER_NODES
                || model.now().millisSince(scannedNanos) >= REUSE_MILLIS) {
            result = Optional.of(scan.get());
            scannedNanos = model.now().nanos();
        }
        return result.orElseThrow();
    }
}

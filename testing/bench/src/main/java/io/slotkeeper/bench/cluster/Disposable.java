package io.slotkeeper.bench.cluster;

/**
 * A resource whose processes and files are removed when it is closed. Closing is idempotent and allowed from any
 * thread.
 */
public interface Disposable extends AutoCloseable {
    @Override
    void close();
}

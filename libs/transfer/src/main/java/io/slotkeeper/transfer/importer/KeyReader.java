package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.rdb.DumpPayload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Reads the current values of keys with {@code DUMP}. It asks for their sizes first, so that neither the source's output buffer nor this process holds
 * more than a few megabytes or one value. Used by one thread.
 *
 * <p>Each group of keys is read between two {@code INFO replication}. The first one checks the source's history, and together they locate the values
 * in the replication stream. A transaction would give one exact offset, but a server above its {@code maxmemory} refuses it.
 */
final class KeyReader {
    private static final byte[] TIME = RespWriter.bytes("TIME");
    private static final byte[] PTTL = RespWriter.bytes("PTTL");
    private static final byte[] DUMP = RespWriter.bytes("DUMP");
    private static final byte[] MEMORY = RespWriter.bytes("MEMORY");
    private static final byte[] USAGE = RespWriter.bytes("USAGE");
    private static final byte[][] REPLICATION = {RespWriter.bytes("INFO"), RespWriter.bytes("replication")};
    private static final String OFFSET = "master_repl_offset";
    private static final int PAGE_KEYS = 1024;
    private static final int MAX_GROUP_KEYS = 64;
    private static final long MAX_GROUP_BYTES = HeapGate.LARGE_VALUE_BYTES;

    private final SourceReader source;
    private boolean reportsSizes = true;
    /** The size estimate for a server that refuses {@code MEMORY USAGE}. */
    private double averageBytes = MAX_GROUP_BYTES / 4.0;

    /** Receives the values, one at a time. A value may be delivered twice. */
    interface Receiver {
        /**
         * Receives one value.
         *
         * @param payload the value as {@code DUMP} returns it; empty if the key does not exist
         * @param expiresAtMillis the expiry time in milliseconds since 1970; 0 for none
         * @param offset the value contains all writes up to this replication offset
         * @param costNanos how long the source took to serialize the group
         */
        void onValue(SourceKey key, byte[] payload, long expiresAtMillis, long offset, long costNanos)
                throws IOException;

        /** Reports that the values of these keys contain no write after this offset. */
        void onGroupEnd(List<SourceKey> keys, long offset);
    }

    KeyReader(SourceReader source) {
        this.source = source;
    }

    /** Reads the keys, skipping those that are not imported from this server. */
    void read(Collection<SourceKey> keys, Receiver receiver) throws IOException, InterruptedException {
        for (List<SourceKey> page :
                SourceKey.pages(keys.stream().filter(source::owns).toList(), PAGE_KEYS)) {
            long[] sizes = source.withRetries(() -> sizes(page));
            int from = 0;
            while (from < page.size()) {
                int to = from + 1;
                long bytes = estimate(sizes[from]);
                while (to < page.size()
                        && to - from < MAX_GROUP_KEYS
                        && bytes + estimate(sizes[to]) <= MAX_GROUP_BYTES) {
                    bytes += estimate(sizes[to++]);
                }
                readGroup(page.subList(from, to), bytes, receiver);
                from = to;
            }
        }
    }

    private long estimate(long size) {
        return size < 0 ? (long) averageBytes : size;
    }

    /** Returns the memory usage of the keys, with -1 for an unknown size. */
    private long[] sizes(List<SourceKey> keys) throws IOException {
        long[] sizes = new long[keys.size()];
        Arrays.fill(sizes, -1);
        if (reportsSizes) {
            NodeLink link = source.link(keys.get(0).database());
            for (SourceKey key : keys) {
                link.send(MEMORY, USAGE, key.name());
            }
            for (int i = 0; i < sizes.length; i++) {
                ServerReply size = link.read();
                sizes[i] = size.isNil() ? 0 : size.integer();
                reportsSizes &=
                        !size.errorCode().equals("NOPERM") && !size.errorCode().equals("ERR");
            }
        }
        return sizes;
    }

    private void readGroup(List<SourceKey> keys, long bytes, Receiver receiver)
            throws IOException, InterruptedException {
        boolean entered = bytes > MAX_GROUP_BYTES && HeapGate.enter();
        try {
            receiver.onGroupEnd(keys, source.withRetries(() -> exchange(keys, receiver)));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            if (entered) {
                HeapGate.leave();
            }
        }
    }

    /** Reads one group of keys, and returns the offset after the last value. */
    private long exchange(List<SourceKey> keys, Receiver receiver) throws IOException {
        NodeLink link = source.link(keys.get(0).database());
        link.send(REPLICATION);
        for (SourceKey key : keys) {
            link.send(TIME);
            link.send(PTTL, key.name());
            link.send(DUMP, key.name());
        }
        link.send(REPLICATION);
        long sent = System.nanoTime();
        ServerReply before = replication(link);
        long offset = before.infoNumber(OFFSET);
        for (SourceKey key : keys) {
            long waiting = System.nanoTime();
            deliver(link, key, offset, waiting - sent, receiver);
            // Exclude the time that the receiver spent writing to the cluster from the source's cost.
            sent += System.nanoTime() - waiting;
        }
        return replication(link).infoNumber(OFFSET);
    }

    private ServerReply replication(NodeLink link) throws IOException {
        ServerReply replication = link.requireSuccess("INFO", link.read());
        source.history().check(replication);
        source.history().advanceTo(replication.infoNumber(OFFSET));
        return replication;
    }

    private void deliver(NodeLink link, SourceKey key, long offset, long costNanos, Receiver receiver)
            throws IOException {
        long startNanos = System.nanoTime();
        ServerReply time = link.read();
        ServerReply ttl = link.read();
        ServerReply dump = link.read();
        for (ServerReply answer : List.of(time, ttl, dump)) {
            SourceReader.requireNoError(link, "DUMP", key, answer);
        }
        // A key that expires within this millisecond must not become persistent.
        long expires = dump.isNil() || ttl.integer() < 0 ? 0 : millis(time) + Math.max(1, ttl.integer());
        byte[] payload = DumpPayload.portable(dump.bytes());
        averageBytes += 0.1 * (payload.length - averageBytes);
        try {
            receiver.onValue(key, payload, expires, offset, costNanos + System.nanoTime() - startNanos);
        } catch (IOException e) {
            // Wrap the exception, so that a failure of the cluster is not retried as a failure of the source.
            throw new UncheckedIOException(e);
        }
    }

    /** Converts a reply to {@code TIME} into milliseconds since 1970. */
    static long millis(ServerReply time) {
        return time.elements().get(0).integer() * 1000 + time.elements().get(1).integer() / 1000;
    }
}

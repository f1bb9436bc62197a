package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.Answer;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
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
    private static final int PAGE = 1024;
    private static final int MOST_KEYS = 64;
    private static final long MOST_BYTES = HeapGate.FREE_BYTES;

    private final SourceReader source;
    private boolean reportsSizes = true;
    /** The size estimate for a server that refuses {@code MEMORY USAGE}. */
    private double usualBytes = MOST_BYTES / 4.0;

    /** Receives the values, one at a time. A value may be delivered twice. */
    interface Receiver {
        /**
         * Receives one value.
         *
         * @param offset the value contains all writes up to this replication offset
         * @param costNanos how long the source took to serialize the group
         */
        void onValue(SourceKey key, KeyState state, long offset, long costNanos) throws IOException;

        /** Reports that the values of these keys contain no write after this offset. */
        void onGroupEnd(List<SourceKey> keys, long offset);
    }

    KeyReader(SourceReader source) {
        this.source = source;
    }

    /** Reads the keys, skipping those that are not imported from this server. */
    void read(Collection<SourceKey> keys, Receiver receiver) throws IOException, InterruptedException {
        for (List<SourceKey> page :
                SourceKey.pages(keys.stream().filter(source::owns).toList(), PAGE)) {
            long[] sizes = source.patiently(() -> sizes(page));
            int from = 0;
            while (from < page.size()) {
                int to = from + 1;
                long bytes = estimate(sizes[from]);
                while (to < page.size() && to - from < MOST_KEYS && bytes + estimate(sizes[to]) <= MOST_BYTES) {
                    bytes += estimate(sizes[to++]);
                }
                readGroup(page.subList(from, to), bytes, receiver);
                from = to;
            }
        }
    }

    private long estimate(long size) {
        return size < 0 ? (long) usualBytes : size;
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
                Answer size = link.read();
                sizes[i] = size.isAbsent() ? 0 : size.integer();
                reportsSizes &= !size.code().equals("NOPERM") && !size.code().equals("ERR");
            }
        }
        return sizes;
    }

    private void readGroup(List<SourceKey> keys, long bytes, Receiver receiver)
            throws IOException, InterruptedException {
        boolean entered = bytes > MOST_BYTES && HeapGate.enter();
        try {
            receiver.onGroupEnd(keys, source.patiently(() -> exchange(keys, receiver)));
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
        Answer before = replication(link);
        long offset = before.number(OFFSET);
        for (SourceKey key : keys) {
            long waiting = System.nanoTime();
            deliver(link, key, offset, waiting - sent, receiver);
            // Exclude the time that the receiver spent writing to the cluster from the source's cost.
            sent += System.nanoTime() - waiting;
        }
        return replication(link).number(OFFSET);
    }

    private Answer replication(NodeLink link) throws IOException {
        Answer replication = link.read();
        if (replication.isError()) {
            throw new RefusedByNodeException(link.node(), "INFO", replication);
        }
        source.history().check(replication);
        source.history().advanceTo(replication.number(OFFSET));
        return replication;
    }

    private void deliver(NodeLink link, SourceKey key, long offset, long costNanos, Receiver receiver)
            throws IOException {
        long begun = System.nanoTime();
        KeyState state = state(link, key, link.read(), link.read(), link.read());
        usualBytes += 0.1 * (state.payload().length - usualBytes);
        try {
            receiver.onValue(key, state, offset, costNanos + System.nanoTime() - begun);
        } catch (IOException e) {
            // Wrap the exception, so that a failure of the cluster is not retried as a failure of the source.
            throw new UncheckedIOException(e);
        }
    }

    private static KeyState state(NodeLink link, SourceKey key, Answer time, Answer left, Answer dump)
            throws IOException {
        for (Answer answer : List.of(time, left, dump)) {
            SourceReader.requireAnswered(link, "DUMP", key, answer);
        }
        if (dump.isAbsent()) {
            return KeyState.absent();
        }
        // A key that expires within this millisecond must not become persistent.
        long expires = left.integer() < 0 ? 0 : millis(time) + Math.max(1, left.integer());
        return new KeyState(DumpPayload.portable(dump.bytes()), expires);
    }

    /** Converts a reply to {@code TIME} into milliseconds since 1970. */
    static long millis(Answer time) {
        return time.elements().get(0).integer() * 1000 + time.elements().get(1).integer() / 1000;
    }
}

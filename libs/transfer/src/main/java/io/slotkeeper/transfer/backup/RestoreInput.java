package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.rdb.RdbKey;
import io.slotkeeper.transfer.rdb.RdbReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The selected keys of a backup that has already been parsed once, for further passes over them.
 *
 * @param workers runs the passes, with one thread for each RDB
 */
record RestoreInput(BackupSource source, Selection selection, BackupContents contents, ShardWorkers workers) {
    private static final int MIB = 1 << 20;
    /**
     * How many copies of a value the heap must hold: the previous value, the chunks of the next one, their
     * concatenation, and a converted copy.
     */
    private static final int COPIES_OF_A_VALUE = 4;

    private static final long KEYS_PER_ROUND = 8_000_000;
    private static final byte[] EXISTS = RespWriter.bytes("EXISTS");
    /** The type byte and the 64-bit ID of a module type. */
    private static final int MODULE_TYPE_BYTES = 10;

    private static final int MAX_MODULE_PROBES = 1000;

    /** Receives the selected keys of one RDB, with their payloads. */
    interface Sink extends Closeable {
        void write(RdbKey key) throws IOException, InterruptedException;

        /** Called after the last key. */
        default void finish() throws IOException, InterruptedException {}

        @Override
        default void close() {}
    }

    /**
     * Passes the selected keys, including expired ones, to one sink for each RDB. RDBs with large values are read one
     * after another, so that the values fit into the heap.
     *
     * @param inOrder whether each RDB is finished before the next one starts
     */
    void read(Supplier<Sink> sinks, boolean inOrder) throws IOException, InterruptedException {
        int budgetMib = (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 2 / MIB);
        Semaphore memory = new Semaphore(budgetMib, true);
        List<Integer> all = IntStream.range(0, contents.rdbs().size()).boxed().toList();
        for (List<Integer> batch : inOrder ? all.stream().map(List::of).toList() : List.of(all)) {
            workers.runAll(batch, i -> {
                int neededMib =
                        (int) Math.min(budgetMib, contents.rdbs().get(i).largestValue() * COPIES_OF_A_VALUE / MIB);
                memory.acquire(neededMib);
                try {
                    return read(source.manifest().dumps().get(i), sinks.get());
                } finally {
                    memory.release(neededMib);
                }
            });
        }
    }

    private boolean read(Manifest.Dump dump, Sink sink) throws IOException, InterruptedException {
        Selection selected = selection.within(dump);
        try (sink;
                InputStream in = source.open(dump)) {
            if (selected.slots().isEmpty()) {
                return false;
            }
            RdbReader reader = new RdbReader(in, true);
            for (Optional<RdbKey> next = reader.next(); next.isPresent(); next = reader.next()) {
                if (selected.includes(next.get())
                        && TransferMarker.of(next.get()).isEmpty()) {
                    sink.write(next.get());
                }
            }
            sink.finish();
            return true;
        }
    }

    /**
     * Counts keys that occur in more than one RDB file, as they do when a primary's and a replica's file are both named. Files that share no
     * slot are not read again. It compares 64-bit hashes of the names, for a limited number of keys at a time.
     */
    long countDuplicates(long nowMillis) throws IOException, InterruptedException {
        SlotSet shared = sharedSlots();
        long rounds = Math.min(shared.size(), contents.keys() / KEYS_PER_ROUND + 1);
        long duplicates = 0;
        for (int round = 0; round < rounds; round++) {
            int remainder = round;
            SlotSet slots = SlotSet.ofSlots(shared.stream().filter(slot -> slot % rounds == remainder));
            duplicates += countDuplicates(selection.withSlots(slots), nowMillis);
        }
        return duplicates;
    }

    private SlotSet sharedSlots() {
        SlotSet seen = SlotSet.empty();
        SlotSet shared = SlotSet.empty();
        for (RdbSummary rdb : contents.rdbs()) {
            shared = shared.union(seen.intersect(rdb.slots()));
            seen = seen.union(rdb.slots());
        }
        return shared;
    }

    private long countDuplicates(Selection part, long nowMillis) throws IOException, InterruptedException {
        LongStream.Builder hashes = LongStream.builder();
        MessageDigest digest = RdbSummary.sha256Digest();
        source.inspect(workers, part, nowMillis, key -> {
            synchronized (hashes) {
                digest.update(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(key.database())
                        .array());
                hashes.add(ByteBuffer.wrap(digest.digest(key.name())).getLong());
            }
        });
        long[] sorted = hashes.build().sorted().toArray();
        return IntStream.range(1, sorted.length)
                .filter(i -> sorted[i] == sorted[i - 1])
                .count();
    }

    /**
     * Finds the keys that the cluster lacks. A key counts as absent only if its primary confirms that. The result is
     * therefore a lower bound during a failover or migration, or without permission to run {@code EXISTS}.
     *
     * @param absent is called from several threads
     */
    void findAbsent(RestoreTarget target, Predicate<RdbKey> relevant, Consumer<RdbKey> absent)
            throws IOException, InterruptedException {
        // A key without a reply does not count as absent.
        KeyedPipeline.Listener<RdbKey> listener = (node, key, reply) -> {
            if (reply.integer() == 0) {
                absent.accept(key);
            }
        };
        read(
                () -> new Sink() {
                    private final KeyedPipeline<RdbKey> pipeline = new KeyedPipeline<>(target, listener);

                    @Override
                    public void write(RdbKey key) throws IOException {
                        if (relevant.test(key)) {
                            pipeline.send(key.database(), key.slot(), key, key.size(), EXISTS, key.name());
                        }
                    }

                    @Override
                    public void finish() throws IOException {
                        pipeline.drain();
                    }

                    @Override
                    public void close() {
                        pipeline.close();
                    }
                },
                false);
    }

    /**
     * Finds module values that the servers cannot load. It sends one value of each module type to each primary in a {@code RESTORE} whose TTL
     * has already passed: the server parses the value and stores nothing.
     */
    KeySample findUnloadable(RestoreTarget target) throws IOException, InterruptedException {
        KeySample rejected = new KeySample();
        read(
                () -> {
                    Map<String, Boolean> loadable = new HashMap<>();
                    return key -> {
                        if (!key.needsModule() || key.isExpiredAt(target.nowMillis())) {
                            return;
                        }
                        String type = target.owner(key.slot())
                                + HexFormat.of().formatHex(key.payload(), 0, MODULE_TYPE_BYTES);
                        if (!loadable.containsKey(type) && loadable.size() < MAX_MODULE_PROBES) {
                            ServerReply answer = target.withRetries(() -> tryRestore(target, key));
                            // BUSYKEY and redirections are returned before the value is parsed, so they prove nothing
                            // about its type.
                            if (!answer.isError() || RestoreFailure.isUnreadable(answer)) {
                                loadable.put(type, !answer.isError());
                            }
                        }
                        if (!loadable.getOrDefault(type, true)) {
                            rejected.add(key.name());
                        }
                    };
                },
                false);
        return rejected;
    }

    private static ServerReply tryRestore(RestoreTarget target, RdbKey key) throws IOException {
        try (NodeLink link = target.connect(target.owner(key.slot()), key.database())) {
            link.send(
                    RespWriter.bytes("RESTORE"),
                    key.name(),
                    RespWriter.bytes("1"),
                    key.payload(),
                    RespWriter.bytes("ABSTTL"));
            return link.read();
        }
    }
}

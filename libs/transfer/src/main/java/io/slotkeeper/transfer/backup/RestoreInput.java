package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.rdb.RdbKey;
import io.slotkeeper.transfer.rdb.RdbReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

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

    /** Receives the selected keys of one RDB, with their payloads. */
    interface Sink extends Closeable {
        void write(RdbKey key) throws IOException, InterruptedException;

        /** Called after the last key. */
        void finish() throws IOException, InterruptedException;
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
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (int i = 0; i < contents.rdbs().size(); i++) {
            Manifest.Dump dump = source.manifest().dumps().get(i);
            int neededMib = (int) Math.min(budgetMib, contents.rdbs().get(i).largestValue() * COPIES_OF_A_VALUE / MIB);
            tasks.add(() -> {
                memory.acquire(neededMib);
                try {
                    return read(dump, sinks.get());
                } finally {
                    memory.release(neededMib);
                }
            });
        }
        for (List<Callable<Boolean>> batch :
                inOrder ? tasks.stream().map(List::of).toList() : List.of(tasks)) {
            workers.runAll(batch);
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
}

package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.importer.KeyComparison.Outcome;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.KeyText;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Compares all keys of the source and the cluster while clients write to the source. Used by one thread.
 *
 * <pre>
 * scan       compare every key of the source, and look up every key of the cluster in the source
 * recheck    compare the differing keys again, between two points at which the import has caught up; a key that the
 *            import did not write in between really differs, and the other keys count as changing
 * complete   compare the changing keys once more during the cutover's fence; large keys only by type, TTL and length
 * </pre>
 */
final class Verification implements Closeable {
    private static final int MAX_LISTED = 100;
    private static final int MAX_HELD_KEYS = 10_000;
    private static final long COMPLETION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ImportContext context;
    private final Progress progress;
    private final List<KeyComparison> servers = new ArrayList<>();
    private final Set<SourceKey> suspects = new LinkedHashSet<>();
    private final Set<SourceKey> changing = new LinkedHashSet<>();
    private long compared;
    private long incomplete;
    private long differences;

    /** The import that runs during the verification. */
    interface Progress {
        /** Used for a cluster that no import writes to. */
        Progress NONE = new Progress() {
            @Override
            public void keepAlive() {}

            @Override
            public Set<SourceKey> catchUp() {
                return Set.of();
            }
        };

        /** Called often. May throw {@link java.io.UncheckedIOException} to end the verification. */
        void keepAlive();

        /** Waits until all earlier writes of the source have been processed. Returns the large keys whose copies are still stale. */
        Set<SourceKey> catchUp() throws IOException, InterruptedException;
    }

    /** The source and the cluster differ. */
    static final class DifferenceException extends IOException {
        private static final long serialVersionUID = 1L;

        DifferenceException(long keys, DataScope target) {
            super(keys + (keys == 1 ? " key differs" : " keys differ") + " between the source and " + target
                    + (keys > MAX_LISTED ? " (the first " + MAX_LISTED + " are listed)" : ""));
        }
    }

    Verification(ImportContext context, SourceServers source, Progress progress) {
        this.context = context;
        this.progress = progress;
        source.nodes()
                .forEach(node ->
                        servers.add(new KeyComparison(source.reader(node), context.target(), context.databases())));
    }

    /**
     * Scans and rechecks.
     *
     * @throws DifferenceException after it has listed the keys that differ
     */
    void run() throws IOException, InterruptedException {
        context.report("Comparing the source and " + context.target().data() + ".");
        for (KeyComparison server : servers) {
            for (int database : server.source().databases()) {
                server.source().scan(database, keys -> inspect(server, keys));
            }
        }
        for (ShardMap.Shard shard : context.target().fetchShards()) {
            KeyCopier.scanCluster(context, shard, shard.slots(), this::findSurplus);
        }
        recheck();
        requireNoDifference();
    }

    private void inspect(KeyComparison server, List<SourceKey> keys) throws IOException, InterruptedException {
        for (List<SourceKey> page : pages(server, keys)) {
            progress.keepAlive();
            compared += page.size();
            server.compare(page, false, progress::keepAlive).forEach((key, outcome) -> {
                if (outcome.differs()) {
                    suspects.add(key);
                } else {
                    count(key, outcome);
                }
            });
        }
        progress.keepAlive();
        recheckIfMany();
    }

    private static List<List<SourceKey>> pages(KeyComparison server, Collection<SourceKey> keys) {
        return SourceKey.pages(keys.stream().filter(server.source()::owns).toList(), KeyComparison.PAGE);
    }

    private void findSurplus(List<SourceKey> keys) throws IOException, InterruptedException {
        progress.keepAlive();
        for (KeyComparison server : servers) {
            suspects.addAll(server.source().absent(keys));
        }
        recheckIfMany();
    }

    private void recheckIfMany() throws IOException, InterruptedException {
        if (suspects.size() >= MAX_HELD_KEYS) {
            recheck();
        }
    }

    private void recheck() throws IOException, InterruptedException {
        if (suspects.isEmpty()) {
            return;
        }
        ImportContext.ChangeWatch changes = context.changes();
        changes.watch(suspects);
        progress.catchUp().forEach(changes::onChange);
        Map<SourceKey, Outcome> outcomes = new LinkedHashMap<>();
        for (KeyComparison server : servers) {
            for (List<SourceKey> page : pages(server, suspects)) {
                progress.keepAlive();
                outcomes.putAll(server.compare(page, false, progress::keepAlive));
            }
        }
        progress.catchUp().forEach(changes::onChange);
        outcomes.forEach((key, outcome) -> {
            if (!outcome.differs() || changes.isUnchanged(key)) {
                count(key, outcome);
            } else if (changing.size() < MAX_HELD_KEYS) {
                changing.add(key);
            } else {
                incomplete++;
            }
        });
        changes.watch(List.of());
        suspects.clear();
    }

    /**
     * Compares the changing keys for up to a second. Call it once the source refuses writes and the cluster has caught
     * up.
     *
     * @param fenced whether the source still refuses writes; differences are meaningless once the fence has expired
     */
    void complete(BooleanSupplier fenced) throws IOException {
        long startNanos = System.nanoTime();
        Map<SourceKey, Outcome> outcomes = new LinkedHashMap<>();
        for (KeyComparison server : servers) {
            for (List<SourceKey> page : pages(server, changing)) {
                if (System.nanoTime() - startNanos < COMPLETION_NANOS) {
                    outcomes.putAll(server.compare(page, true, () -> {}));
                }
            }
        }
        if (fenced.getAsBoolean()) {
            changing.forEach(key -> count(key, outcomes.getOrDefault(key, Outcome.PARTLY_COMPARED)));
            changing.clear();
            requireNoDifference();
        }
    }

    private void count(SourceKey key, Outcome outcome) {
        if (outcome == Outcome.PARTLY_COMPARED) {
            incomplete++;
        } else if (outcome.differs() && differences++ < MAX_LISTED) {
            context.report("Difference: '" + KeyText.of(key.name()) + "'"
                    + (key.database() == 0 ? "" : " of database " + key.database()) + ": "
                    + outcome.text(context.target().data()) + ".");
        }
    }

    private void requireNoDifference() throws DifferenceException {
        if (differences > 0) {
            throw new DifferenceException(differences, context.target().data());
        }
    }

    String summary() {
        return "Verified " + compared + " keys: no difference found."
                + (incomplete == 0
                        ? ""
                        : " The content of " + incomplete
                                + " of them was not fully compared, because they kept changing or belong to a module.");
    }

    @Override
    public void close() {
        servers.forEach(KeyComparison::close);
    }
}

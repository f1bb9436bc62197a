package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.Keyspace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Runs the checks that must pass before an import writes to the cluster. */
final class ImportPreflight {
    private final ImportContext context;
    private final ImportOptions options;
    private final ImportMarker marker;

    /** @param resumed whether the cluster holds keys of an earlier import */
    record Start(SourceServers servers, boolean resumed) {}

    ImportPreflight(ImportContext context, ImportMarker marker) {
        this.context = context;
        this.options = context.options();
        this.marker = marker;
    }

    Start check(List<SourceNode> nodes, ImportPlan plan) throws IOException, InterruptedException {
        Optional<ImportMarker.EarlierImport> earlier = marker.findEarlierImport();
        if (earlier.isPresent()) {
            requireResumable(earlier.get(), plan);
        } else {
            requireEmpty();
        }
        List<SourcePosition> imported = earlier.filter(unfinished -> !plan.acceptDataLoss())
                .flatMap(ImportMarker.EarlierImport::positions)
                .orElse(List.of());
        SourceServers servers = SourceServers.continuing(imported, nodes, options);
        if (earlier.filter(unfinished -> unfinished.positions().isEmpty()).isPresent() && !plan.acceptDataLoss()) {
            requireMostKeys(servers);
        }
        ModuleData moduleData = new ModuleData();
        // Check this after lifting a leftover fence, because a slot migration on the source cannot finish while it is
        // fenced.
        for (SourceNode node : nodes) {
            try (SourceReader reader = servers.reader(node)) {
                reader.requireReceivesAllWrites();
                if (!plan.skipModuleData()) {
                    moduleData.readFrom(reader);
                }
                context.target()
                        .requireDatabases(reader.databases().stream()
                                .map(options.databases()::targetDatabase)
                                .toList());
            }
        }
        moduleData.requireNoneLost(context.target());
        if (!options.managed().writersStopped()) {
            SourceFence.requirePossible(nodes, options.access());
        }
        earlier.ifPresent(unfinished -> context.report(
                "Resuming the unfinished import from " + unfinished.source() + ". Copying all keys again."));
        return new Start(servers, earlier.isPresent());
    }

    private void requireEmpty() throws IOException {
        long present = context.target().keys();
        if (present > 0) {
            throw new IOException(
                    context.target().data() + " holds " + present + " keys, and an import needs an empty one");
        }
    }

    private void requireResumable(ImportMarker.EarlierImport earlier, ImportPlan plan) throws IOException {
        if (!plan.resume()) {
            throw new IOException("an import from " + earlier.source()
                    + " is unfinished, and the " + context.kind()
                    + " holds some of its keys. Add --resume to continue it; this deletes all keys that"
                    + " the source does not have, including keys written by other clients");
        }
        if (!earlier.fence().isEmpty()) {
            context.report("The earlier import stopped during its cutover: " + lift(earlier) + ".");
        }
        if (!earlier.match().equals(options.databases().pattern())) {
            throw new IOException("the unfinished import ran "
                    + earlier.match().map(text -> "with --match '" + text + "'").orElse("without --match")
                    + ". Resume it the same way, or empty the " + context.kind() + " and start again");
        }
    }

    /**
     * Lifts the fence of the earlier import, and returns the result as text. A failure is only reported, because a
     * server that is permanently down must not block the import.
     */
    private String lift(ImportMarker.EarlierImport unfinished) {
        try (SourceFence fence = SourceFence.of(unfinished.fence(), unfinished.zeroMaxLag(), options.access())) {
            fence.lift();
            return unfinished.source() + " accepts writes again";
        } catch (IOException e) {
            return "the fence could not be lifted on every server (" + e.getMessage()
                    + "); run CONFIG SET min-replicas-to-write 0 on those that are still running";
        }
    }

    /**
     * Throws if the source has fewer than half as many keys as the cluster. The marker of release 0.2 stores no
     * replication history, so only the number of keys can reveal a loss.
     */
    private void requireMostKeys(SourceServers servers) throws IOException, InterruptedException {
        long atSource = 0;
        for (SourceNode node : servers.nodes()) {
            try (SourceReader reader = servers.reader(node)) {
                atSource +=
                        Keyspace.parse(reader.ask("INFO", "keyspace").text()).keys();
            }
        }
        long inCluster = context.target().keys() - 1;
        if (2 * atSource < inCluster) {
            throw new SourceHistory.DivergedException("the source has only " + atSource
                    + " keys, but the unfinished import has left " + inCluster + " in the cluster");
        }
    }
}

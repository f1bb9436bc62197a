package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.Keyspace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The checks before an import writes to the cluster. */
final class Preflight {
    private final ImportContext context;
    private final ImportOptions options;
    private final ImportMark mark;

    /** @param resumed whether the cluster holds keys of an earlier import */
    record Start(SourceServers servers, boolean resumed) {}

    Preflight(ImportContext context, ImportMark mark) {
        this.context = context;
        this.options = context.options();
        this.mark = mark;
    }

    Start check(List<SourceNode> nodes, ImportPlan plan) throws IOException, InterruptedException {
        requireOtherCluster(nodes);
        Optional<ImportMark.Rest> earlier = mark.rest();
        if (earlier.isPresent()) {
            requireResumable(earlier.get(), plan);
        } else {
            requireEmpty();
        }
        List<SourcePosition> imported = earlier.filter(rest -> !plan.acceptDataLoss())
                .flatMap(ImportMark.Rest::positions)
                .orElse(List.of());
        SourceServers servers = SourceServers.continuing(imported, nodes, options);
        if (earlier.filter(rest -> rest.positions().isEmpty()).isPresent() && !plan.acceptDataLoss()) {
            requireMostKeys(servers);
        }
        // This comes after a leftover fence is lifted, because no slot migration can finish behind one.
        for (SourceNode node : nodes) {
            try (SourceReader reader = servers.reader(node)) {
                reader.requireInCharge();
            }
        }
        if (!options.managed().writersStopped()) {
            SourceFence.requirePossible(nodes, options.access());
        }
        earlier.ifPresent(rest ->
                context.report("An import of " + rest.source() + " has ended in the middle: all is copied again."));
        return new Start(servers, earlier.isPresent());
    }

    void requireOtherCluster(List<SourceNode> nodes) throws IOException {
        boolean same = context.target().shards().stream()
                .flatMap(shard -> shard.nodes().stream())
                .anyMatch(own -> nodes.stream()
                        .anyMatch(node -> own.id().equals(node.address().id())));
        if (same) {
            throw new IOException(options.address() + " is a node of this very cluster");
        }
    }

    private void requireEmpty() throws IOException {
        long present = context.target().keys();
        if (present > 0) {
            throw new IOException("the cluster holds " + present + " keys, and an import needs an empty one");
        }
    }

    private void requireResumable(ImportMark.Rest earlier, ImportPlan plan) throws IOException {
        if (!plan.resume()) {
            throw new IOException("an import of " + earlier.source()
                    + " has ended in the middle, and the cluster holds a part of its keys. Go on with --resume: keys that"
                    + " the source does not have are deleted then, whoever wrote them");
        }
        if (!earlier.fence().isEmpty()) {
            context.report("That import ended during its cut-over: " + lift(earlier) + ".");
        }
        if (!earlier.match().equals(options.databases().pattern())) {
            throw new IOException("the unfinished import ran "
                    + earlier.match().map(text -> "with --match '" + text + "'").orElse("without --match")
                    + ". Resume it the same way, or empty the cluster and start again");
        }
    }

    /** A server that is gone for good must not block the import. */
    private String lift(ImportMark.Rest rest) {
        try (SourceFence fence = SourceFence.of(rest.fence(), options.access())) {
            fence.lift();
            return rest.source() + " accepts writes again";
        } catch (IOException e) {
            return "the fence could not be lifted on every server (" + e.getMessage()
                    + "); one that still runs needs CONFIG SET min-replicas-to-write 0";
        }
    }

    /** The marker of release 0.2 stores no replication history, so only the number of keys can reveal a loss. */
    private void requireMostKeys(SourceServers servers) throws IOException, InterruptedException {
        long atSource = 0;
        for (SourceNode node : servers.nodes()) {
            try (SourceReader reader = servers.reader(node)) {
                atSource +=
                        Keyspace.parse(reader.ask("INFO", "keyspace").text()).keys();
            }
        }
        long here = context.target().keys() - 1;
        if (2 * atSource < here) {
            throw new SourceHistory.DivergedException(
                    "the source has only " + atSource + " keys, and the unfinished import has left " + here);
        }
    }
}

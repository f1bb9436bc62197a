package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the checks that must pass before an import writes to the cluster. An instance checks once. */
final class ImportPreflight {
    private static final Logger LOG = LoggerFactory.getLogger(ImportPreflight.class);

    private final ImportContext context;
    private final ImportOptions options;
    private final ImportMarker marker;
    private final RestoreTarget target;
    private final ModuleData moduleData = new ModuleData();

    /** @param resumed whether the cluster holds keys of an earlier import */
    record Start(SourceServers servers, boolean resumed) {}

    ImportPreflight(ImportContext context, ImportMarker marker) {
        this.context = context;
        this.options = context.options();
        this.marker = marker;
        this.target = context.target();
    }

    /**
     * Finds the source's primaries, and throws if one of them or the named server belongs to the target. The
     * cutover would otherwise fence the target itself.
     */
    List<SourceNode> findSource(SourceFinder finder) throws IOException {
        if (!target.data().isGroup()) {
            return requireOtherCluster(finder.find());
        }
        Set<String> own = new HashSet<>();
        target.shards().get(0).nodes().forEach(node -> own.addAll(identities(node, target.access())));
        // The finder would refuse a replica too, but would advise importing from its primary.
        requireNone(
                own,
                new ShardNode("", options.address().host(), options.address().port()));
        List<SourceNode> nodes = finder.find();
        for (SourceNode node : nodes) {
            requireNone(own, node.address());
        }
        return nodes;
    }

    private List<SourceNode> requireOtherCluster(List<SourceNode> nodes) throws IOException {
        boolean same = target.shards().stream()
                .flatMap(shard -> shard.nodes().stream())
                .anyMatch(own -> nodes.stream()
                        .anyMatch(node -> own.id().equals(node.address().id())));
        if (same) {
            throw new IOException(options.address() + " is a node of the destination cluster itself");
        }
        return nodes;
    }

    private void requireNone(Set<String> own, ShardNode source) throws IOException {
        if (!Collections.disjoint(own, identities(source, options.access()))) {
            throw new IOException(
                    "the source " + source + " is a server of the destination " + target.data() + ", or replicates it");
        }
    }

    /**
     * Returns a server's address, its run ID, and the replication ID that it shares with its primary and its replicas. A
     * server without cluster mode has no node ID, and may have several addresses.
     */
    private static Set<String> identities(ShardNode node, NodeAccess access) {
        Set<String> identities = new HashSet<>(Set.of(node.toString()));
        try (NodeLink link = NodeLink.open(node, access)) {
            identities.add(link.ask("INFO", "server").infoField("run_id"));
            identities.add(link.ask("INFO", "replication").infoField("master_replid"));
        } catch (IOException e) {
            // A replica of the target may be down, and a Sentinel may refuse the source's login.
            LOG.debug("Could not identify the server {}", node, e);
        }
        identities.remove("");
        return identities;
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
            throw new SourceHistory.DivergedException(
                    "the marker of the unfinished import does not record what was imported");
        }

        // Check this after lifting a leftover fence, because a slot migration on the source cannot finish while it is
        // fenced.
        for (SourceNode node : nodes) {
            try (SourceReader reader = servers.reader(node)) {
                reader.requireReceivesAllWrites();
                if (!plan.skipModuleData()) {
                    moduleData.read(reader);
                }
                target.requireDatabases(reader.databases().stream()
                        .map(options.databases()::targetDatabase)
                        .toList());
            }
        }
        moduleData.requireNoneLost(target);
        if (!options.managed().writersStopped()) {
            SourceFence.requirePossible(nodes, options.access());
        }
        earlier.ifPresent(unfinished -> context.report(
                "Resuming the unfinished import from " + unfinished.source() + ". Copying all keys again."));
        return new Start(servers, earlier.isPresent());
    }

    private void requireEmpty() throws IOException {
        long present = target.keys();
        if (present > 0) {
            throw new IOException(target.data() + " holds " + present + " keys, and an import needs an empty one");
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
}

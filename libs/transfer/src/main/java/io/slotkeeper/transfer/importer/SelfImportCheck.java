package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses a source that is part of the target. The cutover would otherwise fence the target itself. */
record SelfImportCheck(ImportOptions options, RestoreTarget target) {
    private static final Logger LOG = LoggerFactory.getLogger(SelfImportCheck.class);

    /** Finds the source's primaries, and throws if one of them or the named server belongs to the target. */
    List<SourceNode> find(SourceFinder finder) throws IOException {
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
}

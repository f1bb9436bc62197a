package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.transfer.node.NodeLink;
import java.io.IOException;

/** Recognizes a source server that Slotkeeper manages, whose leader would lift the usual fence. */
final class ManagedSource {
    private static final String AGENT_CONNECTION = " name=slotkeeper-agent ";

    private ManagedSource() {}

    /**
     * In a cluster, Slotkeeper turns off the server's own failover. In a group it changes no telling setting, so either
     * of two signs counts: the history marker, which needs Redis 7, and the agent's connection, which may be down.
     */
    static boolean isManaged(SourceNode node, NodeLink link) throws IOException {
        if (node.clustered()) {
            return link.ask("CONFIG", "GET", "cluster-replica-no-failover")
                    .configValue()
                    .equals("yes");
        }
        return !link.ask("FUNCTION", "LIST", "LIBRARYNAME", HistoryMarker.LIBRARY)
                        .elements()
                        .isEmpty()
                || link.ask("CLIENT", "LIST", "TYPE", "normal").text().contains(AGENT_CONNECTION);
    }
}

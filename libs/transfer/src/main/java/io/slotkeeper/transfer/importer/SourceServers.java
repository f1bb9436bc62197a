package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The primaries of the source, each with its replication history. */
final class SourceServers {
    private final ImportOptions options;
    private final Map<SourceNode, SourceHistory> histories = new LinkedHashMap<>();

    private SourceServers(ImportOptions options) {
        this.options = options;
    }

    /**
     * Reads the current positions of the servers.
     *
     * @param imported the positions that the cluster already holds; one of the servers must continue each of them
     * @throws SourceHistory.DivergedException if no server continues one of the positions
     */
    static SourceServers continuing(List<SourcePosition> imported, List<SourceNode> nodes, ImportOptions options)
            throws IOException {
        SourceServers servers = new SourceServers(options);
        List<SourcePosition> missing = new ArrayList<>(imported);
        for (SourceNode node : nodes) {
            try (NodeLink link = NodeLink.open(node.address(), options.access())) {
                String runId = SourceHistory.runId(link);
                ServerReply replication = link.require("INFO", "replication");
                missing.removeIf(position -> position.isContinuedBy(runId, replication));
                servers.histories.put(
                        node, new SourceHistory(SourcePosition.of(node.address().toString(), runId, replication)));
            }
        }
        if (!missing.isEmpty()) {
            throw SourceHistory.DivergedException.at(missing.get(0));
        }
        return servers;
    }

    List<SourceNode> nodes() {
        return List.copyOf(histories.keySet());
    }

    /** Returns a new reader, which the caller closes. */
    SourceReader reader(SourceNode node) {
        return new SourceReader(node, options.access(), histories.get(node), options.databases());
    }

    List<SourcePosition> positions() {
        return histories.values().stream().map(SourceHistory::position).toList();
    }

    void requireContinuous() throws IOException {
        for (SourceHistory history : histories.values()) {
            history.requireContinuous();
        }
    }
}

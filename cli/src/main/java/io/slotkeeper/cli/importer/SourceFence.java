package io.slotkeeper.cli.importer;

import io.slotkeeper.cli.node.NodeAccess;
import io.slotkeeper.cli.node.NodeLink;
import io.slotkeeper.cli.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the servers of the source refuse writes: they ask for more replicas than anybody has. What they had before is known before that, so that a
 * later start can undo it.
 */
final class SourceFence implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFence.class);
    private static final String REPLICAS = "min-replicas-to-write";
    private static final String LAG = "min-replicas-max-lag";
    private static final String MORE_THAN_ANYBODY_HAS = "255";

    private final NodeAccess access;
    private final Map<ShardNode, String> before = new LinkedHashMap<>();
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private State state = State.OPEN;

    private enum State {
        OPEN,
        SHUT,
        KEPT
    }

    private SourceFence(NodeAccess access) {
        this.access = access;
    }

    /**
     * Looks at the settings.
     *
     * @throws IOException if a server lets nobody do that
     */
    static SourceFence around(List<SourceNode> nodes, NodeAccess access) throws IOException {
        SourceFence fence = new SourceFence(access);
        for (SourceNode node : nodes) {
            NodeLink link = fence.link(node.address());
            String present = link.ask("CONFIG", "GET", REPLICAS).setting();
            if (present.isEmpty()) {
                fence.close();
                throw new IOException(node.address()
                        + " does not let itself be told to refuse writes. Stop everybody who writes to it, and"
                        + " start again with --resume --writers-stopped --cut-over");
            }
            if (link.ask("CONFIG", "GET", LAG).setting().equals("0")) {
                // Then the other setting means nothing.
                link.require("CONFIG", "SET", LAG, "10");
            }
            fence.before.put(node.address(), present);
        }
        return fence;
    }

    /** As it was noted by {@link #notes}. */
    static SourceFence of(Map<String, String> notes, NodeAccess access) {
        SourceFence fence = new SourceFence(access);
        notes.forEach((address, value) -> {
            int colon = address.lastIndexOf(':');
            fence.before.put(
                    new ShardNode("", address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    value);
        });
        return fence;
    }

    /** What the servers had before, by their addresses. */
    Map<String, String> notes() {
        Map<String, String> notes = new LinkedHashMap<>();
        before.forEach((node, value) -> notes.put(node.toString(), value));
        return notes;
    }

    /** From its end on they accept no write: for so long, whatever the caller waits for meanwhile, unless it is {@linkplain #keep kept}. */
    synchronized void shutFor(long nanos) throws IOException {
        state = State.SHUT;
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(this::expire);
        for (ShardNode node : before.keySet()) {
            set(node, MORE_THAN_ANYBODY_HAS);
        }
    }

    private synchronized void expire() {
        try {
            if (isShut()) {
                lift();
            }
        } catch (IOException e) {
            // The caller finds that it is over, and lifts it once more.
            LOG.debug("The source may still refuse writes", e);
        }
    }

    /** Whether its time still runs. */
    synchronized boolean isShut() {
        return state == State.SHUT;
    }

    /** For good. Returns false if it is too late for that. */
    synchronized boolean keep() {
        if (isShut()) {
            state = State.KEPT;
        }
        return state == State.KEPT;
    }

    /**
     * They accept writes again.
     *
     * @throws IOException if one cannot be told; the others have been
     */
    synchronized void lift() throws IOException {
        state = State.OPEN;
        List<IOException> failures = new ArrayList<>();
        for (Map.Entry<ShardNode, String> node : before.entrySet()) {
            try {
                set(node.getKey(), node.getValue());
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private void set(ShardNode node, String replicas) throws IOException {
        link(node).require("CONFIG", "SET", REPLICAS, replicas);
    }

    private NodeLink link(ShardNode node) throws IOException {
        NodeLink link = links.get(node);
        if (link == null) {
            link = NodeLink.open(node, access);
            links.put(node, link);
        }
        return link;
    }

    @Override
    public synchronized void close() {
        links.values().forEach(NodeLink::close);
    }
}

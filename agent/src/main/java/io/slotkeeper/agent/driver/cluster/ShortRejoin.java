package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Spares a primary the pause that Redis puts before its first write. One that was in a minority, as every node without slots is, refuses
 * writes for as long as its node timeout, but for 5 s at most (Redis' {@code clusterUpdateState}). A short node timeout does little harm
 * meanwhile: the cluster is being formed and has no clients, or the node has no slots and so no say in who has failed, or it has just taken over from a primary that
 * is lost, and is one voice among the others. It is set back at once. A new primary that stands still for half a second in that time may be flagged as
 * failed for two usual node timeouts; nobody is promoted for that.
 */
final class ShortRejoin {
    /** The shortest pause that Redis makes. */
    private static final String SHORT_MILLIS = "500";

    private static final long LONGEST_WAIT_NANOS = 2_500_000_000L;
    private static final long POLL_MILLIS = 20;
    private static final Request CLUSTER_INFO = NodeRequests.of("CLUSTER", "INFO");

    private final Vertx vertx;
    private final NodeWatch node;
    private final NodeSettings settings;
    /** The node timeout is short at this moment: it is not the one to go back to. */
    private boolean shortened;

    ShortRejoin(Vertx vertx, NodeWatch node, NodeSettings settings) {
        this.vertx = vertx;
        this.node = node;
        this.settings = settings;
    }

    /** Runs the requests and completes with their replies; the node accepts writes soon afterwards. */
    Future<List<NodeReply>> run(List<Request> requests) {
        if (shortened) {
            return node.run(requests);
        }
        shortened = true;
        List<Request> all = new ArrayList<>();
        all.add(NodeRequests.configGet(NodeSettings.NODE_TIMEOUT));
        all.add(NodeRequests.configSet(NodeSettings.NODE_TIMEOUT, SHORT_MILLIS));
        all.addAll(requests);
        return node.run(all).onFailure(lost -> shortened = false).map(replies -> {
            shortened = !replies.get(0).isError();
            if (shortened) {
                restoreOnceWritable(replies.get(0).element(1).text());
            }
            return replies.subList(2, replies.size());
        });
    }

    /** For a node that has just become a primary, after its cluster was in a minority: it accepts writes soon. */
    void hasten() {
        if (!shortened) {
            run(List.of());
        }
    }

    private void restoreOnceWritable(String former) {
        settings.nodeTimeout(Optional.of(former));
        awaitWritable(System.nanoTime())
                .transform(waited -> node.run(List.of(NodeRequests.configSet(NodeSettings.NODE_TIMEOUT, former))))
                .onComplete(restored -> {
                    shortened = false;
                    settings.nodeTimeout(Optional.empty());
                });
    }

    private Future<Void> awaitWritable(long since) {
        return node.run(CLUSTER_INFO).compose(info -> {
            boolean writable = !info.isError()
                    && InfoReply.parse(info.text()).text("cluster_state").equals("ok");
            return writable || System.nanoTime() - since > LONGEST_WAIT_NANOS
                    ? node.refresh()
                    : vertx.timer(POLL_MILLIS).compose(tick -> awaitWritable(since));
        });
    }
}

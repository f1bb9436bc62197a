package io.slotkeeper.core.observation;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.ViewDigest;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the cluster nodes that still redirect clients to a primary's former address. If two nodes move at once, neither can tell the
 * other, and they notice that only after the node timeout.
 *
 * <p>The addresses are compared only for a while after a move, because a host with several addresses may use another one on the
 * cluster bus than its agent announces. By then, the nodes report their lost peers themselves.
 */
public final class MovedPrimaries {
    private static final long WATCH_MILLIS = 30_000;

    private final ClusterModel model;
    private OptionalLong movedNanos = OptionalLong.empty();
    private long digest;

    MovedPrimaries(ClusterModel model) {
        this.model = model;
    }

    void onMapChange(SlotMap before, SlotMap after) {
        if (before.version() == after.version() || after.isStandalone()) {
            return;
        }
        boolean moved = after.shards().stream()
                .anyMatch(shard -> before.shard(shard.id())
                        .flatMap(former -> former.node(shard.primary().id()))
                        .filter(former -> !former.host().equals(shard.primary().host()))
                        .isPresent());
        if (moved) {
            movedNanos = OptionalLong.of(model.now().nanos());
        }
        if (isWatching()) {
            digest = ViewDigest.ofHosts(owners().collect(Collectors.toMap(Node::id, Node::host)));
        }
    }

    private boolean isWatching() {
        return movedNanos.isPresent() && model.now().millisSince(movedNanos.getAsLong()) < WATCH_MILLIS;
    }

    /** Returns the primaries that have slots. */
    public Stream<Node> owners() {
        return model.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty())
                .map(Shard::primary);
    }

    public boolean isMisled(ObservedNode node) {
        return isWatching()
                && node.isUp()
                && node.condition()
                        .filter(facts -> facts.knowsOtherAddressesThan(digest))
                        .isPresent();
    }

    /** Returns the nodes that redirect clients to former addresses. */
    public List<Node> misledNodes() {
        return isWatching()
                ? model.state().map().shards().stream()
                        .flatMap(Shard::nodes)
                        .filter(node -> isMisled(model.observed(node)))
                        .toList()
                : List.of();
    }
}

package io.slotkeeper.coordinator.publish;

import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes each slot map change on a Redis Pub/Sub channel, in order, through an agent. Snapshots are not published
 * there, because the servers would forward each snapshot to all other nodes. A change that no agent can publish is
 * dropped. Use an instance on one event loop.
 */
public final class RedisChannel {
    private static final Logger LOG = LoggerFactory.getLogger(RedisChannel.class);
    private static final long TIMEOUT_MILLIS = 1000;
    private static final int MAX_PENDING = 1000;
    private static final int ATTEMPTS = 3;
    private static final long QUIET_PERIOD_MILLIS = 50;
    /**
     * The maximum number of quiet periods to wait. After that, changes are published even if the cluster is still busy.
     */
    private static final int MAX_QUIET_PERIODS = 20;

    private final Vertx vertx;
    private final MessageTransport transport;
    private final Supplier<SlotMap> map;
    private final List<MapFrame> held = new ArrayList<>();
    private Future<Void> last = Future.succeededFuture();
    private boolean quiet;
    private int waiting;

    /**
     * Creates the channel.
     *
     * @param map supplies the newest slot map
     */
    public RedisChannel(Vertx vertx, MessageTransport transport, Supplier<SlotMap> map) {
        this.vertx = vertx;
        this.transport = transport;
        this.map = map;
    }

    /** Queues a change for publishing, and returns immediately. */
    public void published(MapFrame frame) {
        if (frame.type() == MapFrame.Type.CHANGE && waiting < MAX_PENDING) {
            waiting++;
            quiet = false;
            held.add(frame);
            if (held.size() == 1) {
                awaitQuietPeriod(MAX_QUIET_PERIODS);
            }
        }
    }

    /**
     * Delays publishing until no change has arrived for a short period and no shard is failing over. A failover needs
     * the CPU, and the coordinators' own streams deliver changes without this delay.
     */
    private void awaitQuietPeriod(int periodsLeft) {
        quiet = true;
        vertx.setTimer(QUIET_PERIOD_MILLIS, timer -> {
            if (periodsLeft > 1 && !(quiet && map.get().shards().stream().noneMatch(RedisChannel::isFailingOver))) {
                awaitQuietPeriod(periodsLeft - 1);
                return;
            }
            for (MapFrame frame : held) {
                last = last.transform(before -> publishVia(frame, publishers().iterator()))
                        .onComplete(done -> waiting--);
            }
            held.clear();
        });
    }

    private static boolean isFailingOver(Shard shard) {
        return shard.state() == ShardState.FAILING_OVER;
    }

    /**
     * Returns the nodes whose agents are asked to publish. Active primaries, which clients use, come first. Groups have
     * no such channel: a message would reach only one group, and would advance the replication offset there.
     */
    private List<Node> publishers() {
        List<Shard> shards = map.get().shards().stream()
                .filter(shard -> !shard.isStandalone())
                .toList();
        Stream<Node> primaries = shards.stream()
                .filter(shard -> shard.state() == ShardState.ACTIVE)
                .map(Shard::primary);
        Stream<Node> replicas = shards.stream().flatMap(shard -> shard.replicas().stream());
        return Stream.concat(primaries, replicas).limit(ATTEMPTS).toList();
    }

    private Future<Void> publishVia(MapFrame frame, Iterator<Node> publishers) {
        if (!publishers.hasNext()) {
            LOG.debug("No agent could publish version {} on the Redis Pub/Sub channel.", frame.version());
            return Future.succeededFuture();
        }
        String agent = publishers.next().agent();
        return transport
                .request(AddressNames.frames(agent), frame.bytes().getBytes(), TIMEOUT_MILLIS)
                .<Void>mapEmpty()
                .recover(failure -> publishVia(frame, publishers));
    }
}

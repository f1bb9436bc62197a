package io.slotkeeper.coordinator.publish;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes each slot map change on a Redis Pub/Sub channel, in order, through an agent. Snapshots are not published
 * there, because the servers would forward each snapshot to all other nodes.
 *
 * <p>A change is offered to one agent after another until one has published it. It is dropped only if the queue is full
 * or the leadership is lost, which is logged and counted. The newest change is always kept, or repeated by the next
 * leader, so that subscribers notice a gap. Use an instance on one event loop.
 */
public final class RedisChannel {
    static final int MAX_PENDING = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(RedisChannel.class);
    private static final long TIMEOUT_MILLIS = 1000;
    private static final int ATTEMPTS_PER_ROUND = 3;
    private static final long MAX_BACKOFF_MILLIS = 5000;
    private static final long QUIET_PERIOD_MILLIS = 50;

    /**
     * The maximum number of quiet periods to wait. After that, changes are published even if the cluster is still busy.
     */
    private static final int MAX_QUIET_PERIODS = 20;

    private final Vertx vertx;
    private final MessageTransport transport;
    private final Supplier<SlotMap> map;
    private final BooleanSupplier isLeader;
    private final CoordinatorMetrics metrics;
    private final Deque<MapFrame> pending = new ArrayDeque<>();

    /** The agents that have failed since the queue was last empty. They are skipped until all have failed. */
    private final Set<String> failed = new HashSet<>();

    /** Changes above this version still wait for a quiet period. */
    private long releasedVersion;

    private boolean holding;
    private boolean quiet;
    private boolean sending;
    private boolean overflowing;
    private long failuresInARow;

    /**
     * Creates the channel.
     *
     * @param map supplies the newest slot map
     */
    public RedisChannel(
            Vertx vertx,
            MessageTransport transport,
            Supplier<SlotMap> map,
            BooleanSupplier isLeader,
            CoordinatorMetrics metrics) {
        this.vertx = vertx;
        this.transport = transport;
        this.map = map;
        this.isLeader = isLeader;
        this.metrics = metrics;
    }

    /** Queues a change for publishing, and returns immediately. */
    public void published(MapFrame frame) {
        // Groups have no such channel: a message would reach only one group, and advance the replication offset there.
        if (frame.type() != MapFrame.Type.CHANGE || map.get().isStandalone()) {
            return;
        }
        if (pending.size() == MAX_PENDING) {
            dropOldest();
        }
        pending.add(frame);
        quiet = false;
        if (!holding) {
            holding = true;
            awaitQuietPeriod(MAX_QUIET_PERIODS);
        }
    }

    private void dropOldest() {
        MapFrame oldest = pending.remove();
        metrics.channelDrops.increment(1);
        if (!overflowing) {
            overflowing = true;
            LOG.warn(
                    "{} changes are waiting for the Redis Pub/Sub channel. Dropping the oldest ones, from version {}.",
                    MAX_PENDING,
                    oldest.version());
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
            holding = false;
            releasedVersion =
                    pending.isEmpty() ? releasedVersion : pending.getLast().version();
            if (!sending) {
                sendNext();
            }
        });
    }

    private static boolean isFailingOver(Shard shard) {
        return shard.state() == ShardState.FAILING_OVER;
    }

    private void sendNext() {
        if (!isLeader.getAsBoolean() && !pending.isEmpty()) {
            LOG.warn(
                    "Dropped versions {} to {} for the Redis Pub/Sub channel, because this coordinator is no longer the"
                            + " leader. The next leader repeats the newest change.",
                    pending.getFirst().version(),
                    pending.getLast().version());
            metrics.channelDrops.increment(pending.size());
            pending.clear();
        }
        Optional<String> agent = nextAgent();
        if (agent.isEmpty()) {
            // Without nodes there are no subscribers.
            pending.clear();
        }
        sending = !pending.isEmpty() && pending.getFirst().version() <= releasedVersion;
        if (sending) {
            send(pending.getFirst(), agent.orElseThrow());
        } else if (pending.isEmpty()) {
            failed.clear();
            overflowing = false;
        }
    }

    private void send(MapFrame frame, String agent) {
        transport
                .request(AddressNames.frames(agent), frame.bytes().getBytes(), TIMEOUT_MILLIS)
                .onSuccess(done -> onPublished(frame))
                .onFailure(failure -> onFailed(frame, agent, failure));
    }

    private void onPublished(MapFrame frame) {
        if (failuresInARow >= ATTEMPTS_PER_ROUND) {
            LOG.info("Changes are published on the Redis Pub/Sub channel again.");
        }
        failuresInARow = 0;
        pending.remove(frame);
        sendNext();
    }

    private void onFailed(MapFrame frame, String agent, Throwable failure) {
        metrics.channelFailures.increment();
        failed.add(agent);
        if (++failuresInARow == ATTEMPTS_PER_ROUND) {
            LOG.warn(
                    "Cannot publish version {} on the Redis Pub/Sub channel, and will keep trying. Agent {} failed: {}",
                    frame.version(),
                    agent,
                    failure.getMessage());
        }
        if (failuresInARow % ATTEMPTS_PER_ROUND == 0) {
            vertx.setTimer(Math.min(MAX_BACKOFF_MILLIS, failuresInARow * QUIET_PERIOD_MILLIS), timer -> sendNext());
        } else {
            sendNext();
        }
    }

    /** Returns the agent to ask. Those of active primaries, which clients use, come first. */
    private Optional<String> nextAgent() {
        return agents().filter(agent -> !failed.contains(agent)).findFirst().or(() -> {
            failed.clear();
            return agents().findFirst();
        });
    }

    private Stream<String> agents() {
        List<Shard> shards = map.get().shards().stream()
                .filter(shard -> !shard.isStandalone())
                .toList();
        Stream<Node> primaries = shards.stream()
                .filter(shard -> shard.state() == ShardState.ACTIVE)
                .map(Shard::primary);
        return Stream.concat(primaries, shards.stream().flatMap(Shard::nodes)).map(Node::agent);
    }
}

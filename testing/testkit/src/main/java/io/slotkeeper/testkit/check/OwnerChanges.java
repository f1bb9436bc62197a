package io.slotkeeper.testkit.check;

import io.slotkeeper.testkit.Ack;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.HostAndPort;

/**
 * A lower bound on how often the node that accepts a shard's writes has changed, derived from the acknowledgements
 * alone.
 *
 * <p>A write takes effect between its request and its acknowledgement. One write therefore certainly precedes another
 * if it was acknowledged before the other was sent. This class finds the longest chain of such writes in which
 * neighbours were accepted by different nodes. Two nodes that accept writes at the same time alternate in that chain,
 * so more changes than elections prove a split-brain. The check cannot see periods without writes, so the load must be
 * dense. Immutable.
 */
public final class OwnerChanges {
    private final List<Ack> witnesses;

    private OwnerChanges(List<Ack> witnesses) {
        this.witnesses = List.copyOf(witnesses);
    }

    /** Analyses the acknowledged writes of one shard. They may come from several clients that share a clock. */
    public static OwnerChanges of(List<Ack> acks) {
        return new OwnerChanges(longestChain(acks));
    }

    /** Returns the number of changes; 0 if one node accepted all writes. */
    public int count() {
        return Math.max(0, witnesses.size() - 1);
    }

    /**
     * Returns the chain that proves the changes. Each write was sent after the previous one was acknowledged, and a
     * different node accepted it.
     */
    public List<Ack> witnesses() {
        return witnesses;
    }

    /** The longest chain that ends with a write, with its length and its prefix. */
    private record Chain(Ack last, Chain before, int length) {}

    /**
     * Processes all requests and acknowledgements in time order. A request can extend only chains whose last write is
     * already acknowledged.
     */
    private static List<Ack> longestChain(List<Ack> acks) {
        Map<HostAndPort, Chain> longest = new HashMap<>();
        Map<Ack, Chain> sent = new HashMap<>();
        for (Moment moment : moments(acks)) {
            Ack ack = moment.ack();
            if (moment.sending()) {
                sent.put(ack, extend(ack, longest));
            } else {
                longest.merge(
                        ack.node(), sent.remove(ack), (one, other) -> one.length() >= other.length() ? one : other);
            }
        }
        return longest.values().stream()
                .max(Comparator.comparingInt(Chain::length))
                .map(OwnerChanges::writes)
                .orElse(List.of());
    }

    private static Chain extend(Ack ack, Map<HostAndPort, Chain> longest) {
        Chain best = longest.getOrDefault(ack.node(), new Chain(ack, null, 1));
        for (Map.Entry<HostAndPort, Chain> other : longest.entrySet()) {
            if (!other.getKey().equals(ack.node()) && other.getValue().length() >= best.length()) {
                best = new Chain(ack, other.getValue(), other.getValue().length() + 1);
            }
        }
        return best;
    }

    private static List<Ack> writes(Chain chain) {
        Deque<Ack> writes = new ArrayDeque<>();
        for (Chain each = chain; each != null; each = each.before()) {
            writes.addFirst(each.last());
        }
        return List.copyOf(writes);
    }

    private record Moment(Ack ack, long nanoTime, boolean sending) {}

    /**
     * Returns the events in time order. Requests sort first among equal times, because only a strictly earlier
     * acknowledgement certainly came before.
     */
    private static List<Moment> moments(List<Ack> acks) {
        List<Moment> moments = new ArrayList<>();
        for (Ack ack : acks) {
            moments.add(new Moment(ack, ack.times().sent(), true));
            moments.add(new Moment(ack, ack.times().acked(), false));
        }
        moments.sort((one, other) -> {
            int byTime = Long.signum(one.nanoTime() - other.nanoTime());
            return byTime != 0 ? byTime : Boolean.compare(other.sending(), one.sending());
        });
        return moments;
    }
}

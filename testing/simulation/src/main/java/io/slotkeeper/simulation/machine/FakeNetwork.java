package io.slotkeeper.simulation.machine;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * The simulated network: partitions, delays, and lost or duplicated messages. A host is named after the agent or
 * coordinator that runs on it, and a node runs on its agent's host. Messages are reordered when their delays differ.
 */
public final class FakeNetwork {
    private static final long DELAY_MICROS = 200;

    private final VirtualTime time;
    private final Map<String, Map<String, Integer>> cuts = new HashMap<>();
    private Random random = new Random(0);
    private double loss;
    private double duplicates;
    private double delayedShare;
    private long lateMicros;
    private long jitterMicros;

    public FakeNetwork(VirtualTime time) {
        this.time = time;
    }

    /** Sets the source of randomness, which the whole run shares. */
    public void setRandom(Random source) {
        random = source;
    }

    /** Sets the fraction of messages that are lost at random. */
    public void lose(double share, Random source) {
        loss = share;
        random = source;
    }

    public void lose(double share) {
        loss = share;
    }

    /** Sets the fraction of messages that arrive twice. */
    public void duplicate(double share) {
        duplicates = share;
    }

    /** Sets the maximum random delay that is added to every message. */
    public void jitter(long micros) {
        jitterMicros = micros;
    }

    /** Delays a fraction of the messages by up to {@code upToMicros}, so that very old messages can still arrive. */
    public void delay(double share, long upToMicros) {
        delayedShare = share;
        lateMicros = upToMicros;
    }

    /**
     * Blocks messages from one host to another, in that direction only. Cuts are counted, and each must be undone
     * separately.
     */
    public void cut(String from, String to) {
        cuts.computeIfAbsent(from, host -> new HashMap<>()).merge(to, 1, Integer::sum);
    }

    /** Undoes one cut. */
    public void uncut(String from, String to) {
        Map<String, Integer> destinations = cuts.get(from);
        if (destinations != null) {
            destinations.computeIfPresent(to, (host, count) -> count == 1 ? null : count - 1);
            if (destinations.isEmpty()) {
                cuts.remove(from);
            }
        }
    }

    /** Blocks messages between two hosts in both directions. */
    public void cutBothWays(String one, String other) {
        cut(one, other);
        cut(other, one);
    }

    /** Removes all cuts. Random message loss continues. */
    public void heal() {
        cuts.clear();
    }

    /** Stops losing, duplicating and delaying messages. Cuts remain. */
    public void clearImpairments() {
        loss = 0;
        duplicates = 0;
        delayedShare = 0;
        jitterMicros = 0;
    }

    public boolean hasNoCuts() {
        return cuts.isEmpty();
    }

    /** Sends a message. It arrives after a delay, and may be lost or duplicated. */
    public void send(String from, String to, Runnable arrival) {
        send(from, to, 0, arrival);
    }

    /** Sends a message with an additional delay. */
    public void send(String from, String to, long extraMicros, Runnable arrival) {
        if (!tryDeliver(from, to)) {
            return;
        }
        time.after(delayMicros() + extraMicros, arrival);
        if (duplicates > 0 && random.nextDouble() < duplicates) {
            time.after(delayMicros() + extraMicros, arrival);
        }
    }

    private long delayMicros() {
        long micros = DELAY_MICROS;
        if (jitterMicros > 0) {
            micros += (long) (random.nextDouble() * jitterMicros);
        }
        if (delayedShare > 0 && random.nextDouble() < delayedShare) {
            micros += (long) (random.nextDouble() * lateMicros);
        }
        return micros;
    }

    /** Decides whether one message is delivered. */
    boolean tryDeliver(String from, String to) {
        return connects(from, to) && !(loss > 0 && random.nextDouble() < loss);
    }

    /** Returns whether one host can reach the other, ignoring random loss. */
    public boolean connects(String from, String to) {
        if (cuts.isEmpty()) {
            return true;
        }
        Map<String, Integer> destinations = cuts.get(from);
        return destinations == null || !destinations.containsKey(to);
    }

    public boolean connectsBothWays(String one, String other) {
        return connects(one, other) && connects(other, one);
    }
}

package io.slotkeeper.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;

/**
 * The options of a {@link WriteLoad}.
 *
 * @param seeds the nodes to start with, and to try after an error
 * @param login the credentials for the nodes
 * @param writers the writer threads
 * @param slots the slots that each writer writes to, round-robin
 * @param pacing a writer's pause after each acknowledged write; zero for none
 * @param timeout how long a request waits for its reply before the connection is closed
 * @param keys the naming and expiry of the keys
 */
public record WriteLoadOptions(
        List<HostAndPort> seeds,
        Login login,
        Writers writers,
        List<Integer> slots,
        Duration pacing,
        Duration timeout,
        KeySpace keys) {

    /**
     * The writer threads of a load.
     *
     * @param count 1 or more
     * @param first the index of the first writer; empty to use indexes that no other load in this JVM has, so that no
     *     load overwrites the keys of an earlier one
     * @param redirected whether the writers follow MOVED and ASK; otherwise they keep using the seeds and treat a
     *     redirection as an error
     */
    public record Writers(int count, Optional<Integer> first, boolean redirected) {
        /** Checks the ranges. */
        public Writers {
            if (count < 1 || first.orElse(0) < 0) {
                throw new IllegalArgumentException("A write load needs a writer and no negative index, but has " + count
                        + " writers from index " + first.orElse(0) + ".");
            }
        }
    }

    /** Checks the ranges. */
    public WriteLoadOptions {
        seeds = List.copyOf(seeds);
        slots = List.copyOf(slots);
        if (seeds.isEmpty() || slots.isEmpty() || timeout.toMillis() < 1 || pacing.isNegative()) {
            throw new IllegalArgumentException("A write load needs a seed, a slot, a timeout of at least 1 ms and no"
                    + " negative pacing, but is " + seeds + ", " + slots.size() + " slots, timeout " + timeout
                    + ", pacing " + pacing);
        }
    }

    /** Returns the defaults: two writers, 64 evenly spread slots, no pacing, a 1 s timeout and no password. */
    public static WriteLoadOptions to(List<HostAndPort> seeds) {
        List<Integer> spread = IntStream.range(0, 64).mapToObj(i -> i * 256).toList();
        return new WriteLoadOptions(
                seeds,
                Login.NONE,
                new Writers(2, Optional.empty(), true),
                spread,
                Duration.ZERO,
                Duration.ofSeconds(1),
                KeySpace.PLAIN);
    }

    /** Returns a copy with a different number of threads. */
    public WriteLoadOptions withWriters(int count) {
        return withWriters(new Writers(count, writers.first(), writers.redirected()));
    }

    /** Returns a copy whose writers are numbered from this index. */
    public WriteLoadOptions withFirstWriter(int first) {
        return withWriters(new Writers(writers.count(), Optional.of(first), writers.redirected()));
    }

    /** Returns a copy that does not follow redirections. */
    public WriteLoadOptions withoutRedirection() {
        return withWriters(new Writers(writers.count(), writers.first(), false));
    }

    private WriteLoadOptions withWriters(Writers others) {
        return new WriteLoadOptions(seeds, login, others, slots, pacing, timeout, keys);
    }

    /** Returns a copy that writes to one slot only. */
    public WriteLoadOptions withSlot(int slot) {
        return withSlots(List.of(slot));
    }

    /** Returns a copy that writes to these slots, round-robin. */
    public WriteLoadOptions withSlots(List<Integer> others) {
        return new WriteLoadOptions(seeds, login, writers, others, pacing, timeout, keys);
    }

    /** Returns a copy whose writers pause after each acknowledged write. */
    public WriteLoadOptions withPacing(Duration pause) {
        return new WriteLoadOptions(seeds, login, writers, slots, pause, timeout, keys);
    }

    /** Returns a copy with a different request timeout. */
    public WriteLoadOptions withTimeout(Duration limit) {
        return new WriteLoadOptions(seeds, login, writers, slots, pacing, limit, keys);
    }

    /** Returns a copy with this login. */
    public WriteLoadOptions withLogin(Login other) {
        return new WriteLoadOptions(seeds, other, writers, slots, pacing, timeout, keys);
    }

    /** Returns a copy with a different key space. */
    public WriteLoadOptions withKeys(KeySpace other) {
        return new WriteLoadOptions(seeds, login, writers, slots, pacing, timeout, other);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "WriteLoadOptions[seeds=" + seeds + ", writers=" + writers + ", slots=" + slots.size() + ", pacing="
                + pacing + ", timeout=" + timeout + "]";
    }
}

package io.slotkeeper.bench.faults;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.LeaseWatch;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.cluster.SlotOwner;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.core.candidate.FailoverSettings;
import io.slotkeeper.local.RedisProcessException;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import io.slotkeeper.testkit.net.HostLoad;
import io.slotkeeper.testkit.net.NetworkException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Injects one kind of fault into one cluster, for several rounds. All systems get the same clients: each shard has
 * writers that know its nodes, time out after 20 ms, and try the next node 0.5 ms after any error. A redirection
 * counts as an error: following it would cost a second timeout on the lost primary, and only in cluster mode.
 *
 * <ol>
 *   <li>Wait until all replicas are in sync, warm up the writers, and wait for a random part of a heartbeat interval.
 *       Before a network cut, also wait for a limited time until Slotkeeper's lease has settled at its setting.
 *   <li>Inject the fault.
 *   <li>Stop the clock at the OK for a write that was sent after the fault and accepted by a node other than the old
 *       primary. If several shards are hit, the slowest counts.
 *   <li>Undo the fault, and let {@code failover-min-interval} pass, which would otherwise delay the next round's failover.
 * </ol>
 *
 * <p>Not thread-safe.
 *
 * @param leases present for Slotkeeper
 * @param countsLoss whether silence also has a writer on the primary's host; see {@link PartitionLoss}. Needs servers
 *     without cluster mode
 */
record FaultRun(
        FaultTarget target,
        Optional<LeaseWatch> leases,
        Site site,
        int shards,
        boolean countsLoss,
        Consumer<String> progress) {
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(20);
    private static final Duration WRITES_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BETWEEN_ROUNDS =
            Duration.ofMillis(FailoverSettings.defaults().minIntervalMillis());
    private static final int WARM_WRITES = 500;
    private static final int WRITERS = 2;
    private static final int SLOTS_PER_SHARD = 4;
    private static final Duration PAUSE = Duration.ofMillis(2);
    private static final long MAX_OFFSET_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Runs all rounds. A cluster that does not recover is reported in the result, not by an exception. */
    FaultResult run(BenchFault kind, int rounds) {
        List<Long> recoveries = new ArrayList<>();
        List<PartitionLoss> losses = new ArrayList<>();
        int unrecovered = 0;
        Optional<String> failure = Optional.empty();
        try {
            for (int round = 0; round < rounds; round++) {
                Optional<Long> recovery = runRound(kind, round, rounds, losses::add);
                recovery.ifPresent(recoveries::add);
                unrecovered += recovery.isPresent() ? 0 : 1;
                Polls.pause(BETWEEN_ROUNDS);
            }
        } catch (BenchFailure | RedisProcessException | CommandFailure | JedisException | NetworkException e) {
            failure = Optional.of(e.getMessage() + " " + target.outputTail());
        }
        return new FaultResult(recoveries, unrecovered, failure, Optional.empty(), losses);
    }

    private Optional<Long> runRound(BenchFault kind, int round, int rounds, Consumer<PartitionLoss> losses) {
        target.awaitHealthy();
        List<HostAndPort> primaries =
                IntStream.range(0, shards).mapToObj(target::primaryOf).toList();
        List<WriteLoad> loads = new ArrayList<>();
        int shardHit = round % shards;
        Optional<HostLoad> inside = countsLoss && kind == BenchFault.SILENCE
                ? Optional.of(startInside(primaries.get(shardHit)))
                : Optional.empty();
        try {
            for (int shard = 0; shard < shards; shard++) {
                loads.add(WriteLoad.start(load(shard)));
            }
            loads.forEach(load -> load.awaitMore(WARM_WRITES, WRITES_TIMEOUT));
            String lease = awaitLease(kind, primaries.get(shardHit));
            // Inject the fault at a random point between two heartbeats.
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MAX_OFFSET_NANOS));
            Hit hit = inject(kind, shardHit, primaries);
            Optional<Long> recovery = recovery(hit, primaries, loads);
            progress.accept(kind.label() + " " + (round + 1) + " of " + rounds + lease + ": "
                    + recovery.map(nanos -> Distribution.text(nanos / 1e6) + " ms")
                            .orElseGet(() -> unrecovered(loads)));
            undo(kind, hit, primaries);
            if (inside.isPresent() && recovery.isPresent()) {
                // The writer continues until the old primary is a replica, which is when its writes are discarded.
                target.awaitHealthy();
                losses.accept(PartitionLoss.of(
                        inside.get().stop(), hit.atNanos() + recovery.get(), target.primaryOf(shardHit)));
            }
            return recovery;
        } catch (AssertionError e) {
            throw new BenchFailure(target.name() + ": " + e.getMessage(), e);
        } finally {
            loads.forEach(WriteLoad::close);
            inside.ifPresent(HostLoad::close);
        }
    }

    /** Waits for the lease if the recovery depends on it, and then describes the lease for the progress line. */
    private String awaitLease(BenchFault kind, HostAndPort primary) {
        if (leases.isEmpty() || !kind.needsNetwork()) {
            return "";
        }
        Predicate<HostAndPort> hit = kind == BenchFault.ZONE_LOSS ? any -> true : primary::equals;
        leases.get().awaitSettled(hit, progress);
        return " (lease " + leases.get().longestMillis(hit) + " ms)";
    }

    /** Starts a writer on the primary's host, which stays connected to the primary during the partition. */
    private HostLoad startInside(HostAndPort primary) {
        return HostLoad.start(
                site.hostOf(indexOf(primary)),
                WriteLoadOptions.to(List.of(primary)).withWriters(1).withPacing(PAUSE));
    }

    /** Describes a failed recovery. Call this before the fault is undone, while the cause is still visible. */
    private String unrecovered(List<WriteLoad> loads) {
        return "no recovery within " + RECOVERY_TIMEOUT.toSeconds() + " s; failed attempts by shard: "
                + loads.stream().map(load -> load.history().errors()).toList() + ". " + target.outputTail();
    }

    private WriteLoadOptions load(int shard) {
        List<Integer> all = SlotOwner.interleaved(shards, SLOTS_PER_SHARD);
        return WriteLoadOptions.to(target.nodesOf(shard))
                .withWriters(WRITERS)
                .withSlots(IntStream.range(0, SLOTS_PER_SHARD)
                        .map(i -> all.get(i * shards + shard))
                        .boxed()
                        .toList())
                .withoutRedirection()
                .withPacing(PAUSE)
                .withTimeout(ATTEMPT_TIMEOUT);
    }

    /**
     * An injected fault.
     *
     * @param atNanos the time just before the injection
     * @param shards the shards whose primaries were hit
     */
    private record Hit(long atNanos, List<Integer> shards) {}

    private Hit inject(BenchFault kind, int shard, List<HostAndPort> primaries) {
        int node = indexOf(primaries.get(shard));
        RedisServer server = target.servers().get(node);
        return switch (kind) {
            case CRASH -> new Hit(server.kill9(), List.of(shard));
            case HANG -> {
                long now = System.nanoTime();
                server.sigstop();
                yield new Hit(now, List.of(shard));
            }
            case SILENCE -> new Hit(site.cutNode(node), List.of(shard));
            case ZONE_LOSS -> loseZone(primaries);
            case LEADER_AND_PRIMARY -> {
                target.killController();
                yield new Hit(server.kill9(), List.of(shard));
            }
        };
    }

    private Hit loseZone(List<HostAndPort> primaries) {
        List<Integer> inA = IntStream.range(0, shards)
                .filter(shard -> site.zone(indexOf(primaries.get(shard))).equals("a"))
                .boxed()
                .toList();
        boolean a = inA.size() * 2 >= shards;
        List<Integer> hit = a
                ? inA
                : IntStream.range(0, shards)
                        .filter(shard -> !inA.contains(shard))
                        .boxed()
                        .toList();
        return new Hit(site.cutZone(a ? "a" : "b"), hit);
    }

    private int indexOf(HostAndPort address) {
        for (int i = 0; i < target.servers().size(); i++) {
            if (target.servers().get(i).address().equals(address)) {
                return i;
            }
        }
        throw new BenchFailure(target.name() + ": " + address + " is not a node of this cluster.");
    }

    private static Optional<Long> recovery(Hit hit, List<HostAndPort> primaries, List<WriteLoad> loads) {
        long last = 0;
        for (int shard : hit.shards()) {
            long left = hit.atNanos() + RECOVERY_TIMEOUT.toNanos() - System.nanoTime();
            try {
                long acked = loads.get(shard)
                        .awaitAckFromOtherNode(
                                primaries.get(shard), hit.atNanos(), slot -> true, Duration.ofNanos(Math.max(1, left)))
                        .times()
                        .acked();
                last = Math.max(last, acked - hit.atNanos());
            } catch (AssertionError e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new BenchFailure("Interrupted.", e);
                }
                return Optional.empty();
            }
        }
        return Optional.of(last);
    }

    private void undo(BenchFault kind, Hit hit, List<HostAndPort> primaries) {
        if (kind.needsNetwork()) {
            site.heal();
            return;
        }
        RedisServer server =
                target.servers().get(indexOf(primaries.get(hit.shards().get(0))));
        if (kind == BenchFault.HANG && server.isAlive()) {
            server.sigcont();
        } else {
            server.restart();
        }
        if (kind == BenchFault.LEADER_AND_PRIMARY) {
            target.restartController();
        }
    }
}

package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.system.KillReport.Outcome;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import redis.clients.jedis.HostAndPort;

/**
 * Runs the rounds of {@link KillStormIT} on one shard. After the kill, a round escalates until the shard serves:
 *
 * <ol>
 *   <li>It waits for the failover, or for the leader's reason not to start one. A waiting shard must reject writes.
 *   <li>It ends the faults. If all replicas have kept their offsets, the shard must now continue by itself.
 *   <li>It restarts the killed nodes, and forces a failover if the shard still waits.
 * </ol>
 *
 * <p>The shard is then healed, and the writes of all its rounds are read back from the primary.
 */
final class KillRounds {
    private static final Set<String> REASONS_TO_WAIT =
            Set.of("CONFIRMED_WRITES_AT_RISK", "NO_ELIGIBLE_REPLICA", "REPLICA_AWAITED", "REPLICAS_LAG");

    /** A reason to wait can be brief, for example until a script ends. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** How long the shard may take to continue by itself, once all its nodes are back. */
    private static final Duration OPERATOR_DELAY = Duration.ofSeconds(8);

    /** The leader relies on a larger in-sync set only five seconds after it has grown. */
    private static final Duration SETTLING = Duration.ofMillis(5_500);

    private final ShardFixture shard;
    private final SystemCluster cluster;
    private final String freezable;
    private final Random random;
    private final List<LedgerWriter> writers;
    private final LedgerWriter unconfirmed;
    private final LedgerWriter waiting;
    private long healedNanos = System.nanoTime();

    /**
     * Creates the writers without starting them.
     *
     * @param freezable the shard's agent that has its own JVM
     * @param rules the first one is {@link WriteRule#NO_WAIT}, and the second one waits for replicas
     */
    KillRounds(ShardFixture shard, String freezable, String mode, List<WriteRule> rules) {
        this.shard = shard;
        this.cluster = shard.cluster();
        this.freezable = freezable;
        this.random = StormSeed.random(mode + " " + shard.id());
        this.writers =
                rules.stream().map(rule -> new LedgerWriter(shard, mode, rule)).toList();
        this.unconfirmed = writers.get(0);
        this.waiting = writers.get(1);
    }

    /** Runs one round. Any failure includes the round's history. */
    KillReport.Round run(KillFault fault) {
        long since = cluster.historyEnd();
        try {
            KillReport.Round round = killAndRecover(fault, prepare(fault));
            System.out.println(shard.id() + " " + round);
            if (Boolean.getBoolean("slotkeeper.storm.history")) {
                System.out.println(shard.describeHistory(since));
            }
            assertThat(round.breaksPromise())
                    .as("%s lost confirmed writes", round)
                    .isFalse();
            return round;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    fault + " in " + shard.id() + ": " + e.getMessage() + "\n" + shard.describeHistory(since), e);
        } finally {
            writers.forEach(LedgerWriter::stop);
        }
    }

    private boolean isConfirmed() {
        return waiting.rule().isPromised();
    }

    /** Waits until all replicas are in sync, and returns the one that gets the fault. */
    private String prepare(KillFault fault) {
        if (fault == KillFault.SILENT_REPLICA && shard.primary().equals(freezable)) {
            Promote.bySwitchover(cluster.rest(), shard.id());
            heal();
        }
        List<String> replicas = cluster.replicas(shard.id());
        if (isConfirmed()) {
            shard.awaitInSync(replicas);
            Await.sleepUntilElapsed(healedNanos, random.nextBoolean() ? SETTLING : Duration.ZERO);
        }
        return fault == KillFault.SILENT_REPLICA ? freezable : replicas.get(random.nextInt(replicas.size()));
    }

    private KillReport.Round killAndRecover(KillFault fault, String victim) {
        int before = waiting.count();
        writers.forEach(LedgerWriter::start);
        writers.forEach(LedgerWriter::awaitWrite);
        long since = cluster.historyEnd();
        long epoch = shard.entry().path("epoch").asLong();
        KillInjector injector = new KillInjector(shard, victim, random, () -> {
            unconfirmed.awaitWrite();
            waiting.awaitWrite();
        });
        long killed = injector.inject(fault);
        long injected = System.nanoTime();

        Outcome outcome = Outcome.AUTOMATIC;
        Await.until(
                SOON,
                () -> "a failover, or a reason to wait",
                () -> isServing(injected) || shard.codes(since).stream().anyMatch(REASONS_TO_WAIT::contains));
        if (!servesWithin(GRACE, injected)) {
            assertRejectsWrites(epoch, since);
            injector.endFaults();
            outcome = recover(fault, injected);
        }
        injector.endFaults();
        if (fault == KillFault.CRASH) {
            // The time to the first write must not depend on the restart of the old primary.
            waiting.awaitWrite();
        }
        shard.startMissing();
        waiting.awaitWrite();
        writers.forEach(LedgerWriter::stop);
        heal();
        return check(fault, outcome, killed, waiting.count() - before);
    }

    private void heal() {
        shard.heal();
        if (isConfirmed()) {
            shard.awaitInSync(cluster.replicas(shard.id()));
        }
        healedNanos = System.nanoTime();
    }

    private boolean isServing(long sinceNanos) {
        return unconfirmed.hasWrittenSince(sinceNanos);
    }

    private boolean servesWithin(Duration time, long sinceNanos) {
        long end = System.nanoTime() + time.toNanos();
        Await.until(SOON, () -> "the time to pass", () -> isServing(sinceNanos) || System.nanoTime() - end > 0);
        return isServing(sinceNanos);
    }

    /** Asks every node, and not only the primary in the map. A failover may begin at any time. */
    private void assertRejectsWrites(long epoch, long since) {
        List<String> writable =
                shard.agents().stream().filter(shard::acceptsWrites).toList();
        JsonNode entry = shard.entry();
        if (entry.path("epoch").asLong() == epoch
                && entry.path("state").asText().equals("active")) {
            assertThat(writable)
                    .as("nodes that accept writes after %s", shard.codes(since))
                    .isEmpty();
            assertThat(entry.path("refusal").asText())
                    .as("refusal of %s", entry)
                    .isNotEmpty();
        }
    }

    private Outcome recover(KillFault fault, long injected) {
        if (!fault.destroysEvidence()) {
            Await.until(SOON, () -> "the shard to continue by itself", () -> isServing(injected));
            return Outcome.RESUMED;
        }
        shard.startMissing();
        Outcome outcome = Outcome.RESUMED;
        long deadline = System.nanoTime() + SOON.toNanos();
        while (!servesWithin(OPERATOR_DELAY, injected)) {
            System.out.println(
                    shard.id() + " waits after " + fault + ": " + shard.entry().path("findings"));
            Rest.Response answer = cluster.rest().promoteNow("failover", shard.id(), "{\"force\":true}");
            assertThat(deadline - System.nanoTime())
                    .as("time left to force a failover: %s", answer)
                    .isPositive();
            if (answer.status() == 200) {
                outcome = Outcome.FORCED;
            } else {
                shard.startMissing();
            }
        }
        return outcome;
    }

    private KillReport.Round check(KillFault fault, Outcome outcome, long killed, int writes) {
        HostAndPort primary = cluster.server(shard.primary()).address();
        Map<WriteRule, Integer> lost = new EnumMap<>(WriteRule.class);
        Map<WriteRule, Duration> firstWrite = new EnumMap<>(WriteRule.class);
        for (LedgerWriter writer : writers) {
            lost.put(writer.rule(), writer.takeLost(primary));
            writer.firstWriteAfter(killed).ifPresent(time -> firstWrite.put(writer.rule(), time));
        }
        return new KillReport.Round(fault, outcome, writes, lost, firstWrite);
    }
}

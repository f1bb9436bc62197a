package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What deciding reports to Micrometer. Names as Prometheus shows them:
 *
 * <pre>
 * slotkeeper_promotions_total{cause,outcome}        finished elections
 * slotkeeper_promotion_phase_seconds{phase}         detect, commit, promote, blocked, publish
 * slotkeeper_raft_commit_seconds                    from a proposal to its application
 * slotkeeper_notes_total{code}                      diagnoses and decisions not to act
 * slotkeeper_event_loop_lag_seconds                 delay of the control loop's last tick
 * slotkeeper_heartbeat_age_seconds{agent}           age of the newest report
 * slotkeeper_replication_lag_bytes{shard}           largest lag among a shard's replicas, -1 when unknown
 * slotkeeper_lease_seconds{shard}                   how long the leases of a shard's primary last
 * slotkeeper_leader                                 1 on the leader
 * slotkeeper_ready                                  1 while the primary of every slot takes writes
 * slotkeeper_finding{shard,code}                    1 while a diagnosis holds
 * </pre>
 */
final class ControlMetrics {
    private final MeterRegistry registry;
    private final Timer commit;
    private final AtomicLong loopLagMillis = new AtomicLong();
    private final AtomicLong leader = new AtomicLong();
    private final AtomicLong ready = new AtomicLong();
    private final GaugeSeries findings;
    private final GaugeSeries heartbeatAges;
    private final GaugeSeries replicationLags;
    private final GaugeSeries leases;
    private final GaugeSeries operationKeys;
    private final GaugeSeries operationRates;
    private final GaugeSeries operationBytes;
    private final GaugeSeries operationMovedKeys;
    private final GaugeSeries operationMovedBytes;
    private final GaugeSeries operationLeft;

    ControlMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.commit = timer("slotkeeper.raft.commit", "from a proposal to its application", Tags.empty());
        Gauge.builder("slotkeeper.event.loop.lag.seconds", loopLagMillis, lag -> lag.get() / 1000.0)
                .description("delay of the control loop's last tick")
                .register(registry);
        Gauge.builder("slotkeeper.leader", leader, AtomicLong::get)
                .description("1 when this coordinator leads")
                .register(registry);
        Gauge.builder("slotkeeper.ready", ready, AtomicLong::get)
                .description("1 while the primary of every slot takes writes")
                .register(registry);
        findings = gauge("slotkeeper.finding", "1 while a diagnosis holds");
        heartbeatAges = gauge("slotkeeper.heartbeat.age.seconds", "age of the newest report of an agent");
        replicationLags = gauge(
                "slotkeeper.replication.lag.bytes",
                "largest replication lag among the replicas of a shard, -1 when unknown");
        leases = gauge("slotkeeper.lease.seconds", "how long the leases of a shard's primary last");
        operationKeys = gauge("slotkeeper.operation.keys", "keys of the slots that the operation under way moves");
        operationRates = gauge("slotkeeper.operation.keys.per.second", "how fast the operation under way moves keys");
        operationBytes =
                gauge("slotkeeper.operation.bytes.per.second", "how fast the operation under way moves memory");
        operationMovedKeys = gauge("slotkeeper.operation.moved.keys", "keys that the operation under way has moved");
        operationMovedBytes =
                gauge("slotkeeper.operation.moved.bytes", "memory of the keys that the operation under way has moved");
        operationLeft =
                gauge("slotkeeper.operation.left.seconds", "until the operation under way has ended, -1 when unknown");
    }

    private GaugeSeries gauge(String name, String description) {
        return new GaugeSeries(registry, name, description);
    }

    private Timer timer(String name, String description, Tags tags) {
        return Timer.builder(name)
                .description(description)
                .tags(tags)
                .publishPercentileHistogram()
                .minimumExpectedValue(Duration.ofMillis(1))
                .maximumExpectedValue(Duration.ofMinutes(1))
                .register(registry);
    }

    private void count(String name, String description, Tags tags) {
        Counter.builder(name)
                .description(description)
                .tags(tags)
                .register(registry)
                .increment();
    }

    void loopLag(long millis) {
        loopLagMillis.set(millis);
    }

    void leads(boolean leads) {
        leader.set(leads ? 1 : 0);
    }

    void committed(long nanos) {
        commit.record(nanos, TimeUnit.NANOSECONDS);
    }

    void noted(String code) {
        count("slotkeeper.notes", "diagnoses, and decisions not to act", Tags.of("code", code));
    }

    void promoted(Effect.Promoted promotion) {
        count(
                "slotkeeper.promotions",
                "finished elections",
                Tags.of("cause", promotion.cause(), "outcome", promotion.outcome()));
        promotion.phases().forEach((name, value) -> {
            if (name.endsWith("Micros")) {
                phase(name.substring(0, name.length() - "Micros".length()), value);
            }
        });
    }

    void phase(String name, long micros) {
        timer("slotkeeper.promotion.phase", "duration of a phase of a promotion", Tags.of("phase", name))
                .record(micros, TimeUnit.MICROSECONDS);
    }

    /** Takes the gauges over from an overview. */
    void observe(ClusterOverview overview) {
        ready.set(overview.ready() ? 1 : 0);
        findings.set(findings(overview), labels -> labels, labels -> 1);
        heartbeatAges.set(
                overview.nodes(), node -> Tags.of("agent", node.agent()), node -> node.reportAgeMillis() / 1000.0);
        Function<ShardStatus, Tags> shard =
                status -> Tags.of("shard", status.shard().id());
        replicationLags.set(overview.shards(), shard, ShardStatus::maxLagBytes);
        leases.set(overview.shards(), shard, status -> status.leaseMillis() / 1000.0);
        List<LiveProgress> live = overview.operation().stream().toList();
        Function<LiveProgress, Tags> operation = progress -> Tags.of("operation", Long.toString(progress.operation()));
        operationKeys.set(live, operation, LiveProgress::keysTotal);
        operationRates.set(live, operation, LiveProgress::keysPerSecond);
        operationBytes.set(live, operation, LiveProgress::bytesPerSecond);
        operationMovedKeys.set(live, operation, LiveProgress::keys);
        operationMovedBytes.set(live, operation, LiveProgress::bytes);
        operationLeft.set(live, operation, l -> l.etaMillis() < 0 ? -1 : l.etaMillis() / 1000.0);
    }

    private static List<Tags> findings(ClusterOverview overview) {
        Stream<Tags> ofShards = overview.shards().stream().flatMap(status -> status.findings().stream()
                .map(finding -> Tags.of("shard", status.shard().id(), "code", finding.code())));
        Stream<Tags> ofAll = overview.warnings().stream().map(finding -> Tags.of("shard", "", "code", finding.code()));
        return Stream.concat(ofShards, ofAll).toList();
    }
}

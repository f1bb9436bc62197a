package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The Micrometer metrics of the control loop. The main ones, with their Prometheus names:
 *
 * <pre>
 * slotkeeper_promotions_total{cause,outcome}    completed failovers and switchovers
 * slotkeeper_promotion_phase_seconds{phase}     duration of detect, commit, promote, blocked and publish
 * slotkeeper_raft_commit_seconds                time from proposing a record to applying it
 * slotkeeper_notes_total{code}                  diagnoses, and decisions not to act
 * slotkeeper_event_loop_lag_seconds             delay of the control loop's last tick
 * slotkeeper_heartbeat_age_seconds{agent}       age of an agent's latest heartbeat
 * slotkeeper_replication_lag_bytes{shard}       largest replication lag in a shard, -1 if unknown
 * slotkeeper_lease_seconds{shard}               lease duration of a shard's primary
 * slotkeeper_leader                             1 on the leader
 * slotkeeper_ready                              1 while every slot has a primary that accepts writes
 * slotkeeper_finding{shard,code}                1 while a finding is active
 * </pre>
 */
final class ControlMetrics {
    private final MeterRegistry registry;
    private final Timer commit;
    private final AtomicLong loopLagMillis = new AtomicLong();
    private final AtomicLong leader = new AtomicLong();
    private final AtomicLong ready = new AtomicLong();
    private final ShardLoadMetrics shardLoad;
    private final GroupMetrics groups;
    private final InSyncMetrics inSync;
    private final BackupMetrics backups;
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
        this.commit = timer("slotkeeper.raft.commit", "time from proposing a Raft record to applying it", Tags.empty());
        Gauge.builder("slotkeeper.event.loop.lag.seconds", loopLagMillis, lag -> lag.get() / 1000.0)
                .description("delay of the control loop's last tick")
                .register(registry);
        Gauge.builder("slotkeeper.leader", leader, AtomicLong::get)
                .description("1 if this coordinator is the leader")
                .register(registry);
        Gauge.builder("slotkeeper.ready", ready, AtomicLong::get)
                .description("1 while every slot or group has a primary that accepts writes")
                .register(registry);
        shardLoad = new ShardLoadMetrics(registry);
        groups = new GroupMetrics(registry);
        inSync = new InSyncMetrics(registry);
        backups = new BackupMetrics(registry);
        findings = gauge("slotkeeper.finding", "1 while the finding with this reason code is active");
        heartbeatAges = gauge("slotkeeper.heartbeat.age.seconds", "age of the latest heartbeat of an agent");
        replicationLags = gauge(
                "slotkeeper.replication.lag.bytes",
                "largest replication lag among the replicas of a shard, -1 when unknown");
        leases = gauge("slotkeeper.lease.seconds", "lease duration of the primary of a shard");
        operationKeys = gauge(
                "slotkeeper.operation.keys", "estimated total number of keys that the running operation migrates");
        operationRates =
                gauge("slotkeeper.operation.keys.per.second", "keys per second that the running operation migrates");
        operationBytes = gauge(
                "slotkeeper.operation.bytes.per.second",
                "bytes of memory per second that the running operation migrates");
        operationMovedKeys =
                gauge("slotkeeper.operation.moved.keys", "keys that the running operation has migrated so far");
        operationMovedBytes = gauge(
                "slotkeeper.operation.moved.bytes",
                "memory size of the keys that the running operation has migrated so far");
        operationLeft = gauge(
                "slotkeeper.operation.left.seconds",
                "estimated time until the running operation completes, -1 when unknown");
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

    void recordLoopLag(long millis) {
        loopLagMillis.set(millis);
    }

    void leads(boolean leads) {
        leader.set(leads ? 1 : 0);
    }

    void committed(long nanos) {
        commit.record(nanos, TimeUnit.NANOSECONDS);
    }

    void countEvent(String code) {
        count("slotkeeper.notes", "diagnoses and decisions not to act, by reason code", Tags.of("code", code));
    }

    void promoted(Effect.Promoted promotion) {
        count(
                "slotkeeper.promotions",
                "completed failovers and switchovers, by cause and outcome",
                Tags.of("cause", promotion.cause(), "outcome", promotion.outcome()));
        promotion.phases().forEach((name, value) -> {
            if (name.endsWith("Micros")) {
                phase(name.substring(0, name.length() - "Micros".length()), value);
            }
        });
    }

    void phase(String name, long micros) {
        timer(
                        "slotkeeper.promotion.phase",
                        "duration of each phase of a failover or switchover",
                        Tags.of("phase", name))
                .record(micros, TimeUnit.MICROSECONDS);
    }

    /** Updates the gauges that come from the slot map. */
    void observe(SlotMap map) {
        inSync.observe(map);
    }

    void observeBackups(Map<String, Long> goodBackups, long maxAgeMillis) {
        backups.observe(goodBackups, maxAgeMillis);
    }

    /** Updates the gauges from a cluster overview. */
    void observe(ClusterOverview overview, ClusterLoad load) {
        shardLoad.observe(overview.shards().stream().map(ShardStatus::shard).toList(), load::of);
        groups.observe(overview);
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
        Stream<Tags> shardFindings = overview.shards().stream()
                .flatMap(status -> status.findings().stream()
                        .map(finding -> Tags.of("shard", status.shard().id(), "code", finding.code())));
        Stream<Tags> clusterWarnings =
                overview.warnings().stream().map(finding -> Tags.of("shard", "", "code", finding.code()));
        return Stream.concat(shardFindings, clusterWarnings).toList();
    }
}

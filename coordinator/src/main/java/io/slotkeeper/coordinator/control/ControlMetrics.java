package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.NodeLoad;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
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
    private final Map<String, GaugeSeries> series = new HashMap<>();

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

    /** Updates the gauges that have one series per shard, agent or operation. Call it from one thread only. */
    void observe(ClusterOverview overview, Function<String, Optional<NodeLoad>> loadOfAgent) {
        ready.set(overview.ready() ? 1 : 0);
        gauges(findings(overview), labels -> labels)
                .set("slotkeeper.finding", "1 while the finding with this reason code is active", _ -> 1);
        gauges(overview.nodes(), node -> Tags.of("agent", node.agent()))
                .set(
                        "slotkeeper.heartbeat.age.seconds",
                        "age of the latest heartbeat of an agent",
                        node -> node.reportAgeMillis() / 1000.0);
        var shards = gauges(overview.shards(), ControlMetrics::labels);
        shards.set(
                "slotkeeper.replication.lag.bytes",
                "largest replication lag among the replicas of a shard, -1 when unknown",
                ShardStatus::maxLagBytes);
        shards.set(
                "slotkeeper.lease.seconds",
                "lease duration of the primary of a shard",
                status -> status.leaseMillis() / 1000.0);
        observeLoad(overview.shards().stream().map(ShardStatus::shard).toList(), loadOfAgent);
        observeGroups(overview);
        observeOperation(overview.operation());
    }

    /** Exports the load of each shard's primary. A shard has no series while its primary's agent reports no load. */
    void observeLoad(List<Shard> shards, Function<String, Optional<NodeLoad>> loadOfAgent) {
        Function<String, Gauges<Map.Entry<String, Long>>> stat = name -> byShard(shards.stream()
                .flatMap(shard -> loadOfAgent
                        .apply(shard.primary().agent())
                        .map(load -> load.stats().get(name))
                        .map(value -> Map.entry(shard.id(), value))
                        .stream())
                .toList());
        stat.apply(NodeLoad.MEMORY_BYTES)
                .set("slotkeeper.shard.memory.bytes", "used_memory of the shard's primary", Map.Entry::getValue);
        stat.apply(NodeLoad.MEMORY_LIMIT_BYTES)
                .set(
                        "slotkeeper.shard.memory.limit.bytes",
                        "maxmemory of the shard's primary, 0 for no limit",
                        Map.Entry::getValue);
        stat.apply(NodeLoad.OPERATIONS_PER_SECOND)
                .set(
                        "slotkeeper.shard.operations.per.second",
                        "client commands per second on the shard's primary",
                        Map.Entry::getValue);
        stat.apply(NodeLoad.CPU_MICROS_PER_SECOND)
                .set(
                        "slotkeeper.shard.cpu.cores",
                        "CPU cores that the shard's primary uses",
                        micros -> 1e-6 * micros.getValue());
    }

    /** A cluster has no such series. The label is {@code shard}, as in all other metrics, so that queries can join them. */
    private void observeGroups(ClusterOverview overview) {
        Map<String, Set<String>> sentinels = new HashMap<>();
        for (NodeStatus node : overview.nodes()) {
            node.group()
                    .ifPresent(group -> sentinels
                            .computeIfAbsent(group, _ -> new HashSet<>())
                            .addAll(node.sentinels()));
        }
        var groups = gauges(
                overview.shards().stream()
                        .filter(status -> status.shard().isStandalone())
                        .toList(),
                ControlMetrics::labels);
        groups.set(
                "slotkeeper.group.ready",
                "1 while the group's primary accepts writes",
                group -> group.refusal().isEmpty() ? 1 : 0);
        groups.set(
                "slotkeeper.group.managed",
                "1 while Slotkeeper fails the group over, 0 while it observes",
                group -> group.shard().state().isManaged() ? 1 : 0);
        groups.set(
                "slotkeeper.group.sentinels",
                "Sentinels that watch the group",
                group -> sentinels.getOrDefault(group.shard().id(), Set.of()).size());
    }

    private void observeOperation(Optional<LiveProgress> running) {
        var live = gauges(
                running.stream().toList(), progress -> Tags.of("operation", Long.toString(progress.operation())));
        live.set(
                "slotkeeper.operation.keys",
                "estimated total number of keys that the running operation migrates",
                LiveProgress::keysTotal);
        live.set(
                "slotkeeper.operation.keys.per.second",
                "keys per second that the running operation migrates",
                LiveProgress::keysPerSecond);
        live.set(
                "slotkeeper.operation.bytes.per.second",
                "bytes of memory per second that the running operation migrates",
                LiveProgress::bytesPerSecond);
        live.set(
                "slotkeeper.operation.moved.keys",
                "keys that the running operation has migrated so far",
                LiveProgress::keys);
        live.set(
                "slotkeeper.operation.moved.bytes",
                "memory size of the keys that the running operation has migrated so far",
                LiveProgress::bytes);
        live.set(
                "slotkeeper.operation.left.seconds",
                "estimated time until the running operation completes, -1 when unknown",
                progress -> progress.etaMillis() < 0 ? -1 : progress.etaMillis() / 1000.0);
    }

    /** Exports the in-sync set of each shard that protects confirmed writes. */
    void observeInSyncSets(SlotMap map) {
        var shards = gauges(
                map.shards().stream()
                        .filter(shard -> map.acksOf(shard).isPresent())
                        .toList(),
                shard -> Tags.of("shard", shard.id()));
        shards.set(
                "slotkeeper.shard.in.sync.replicas",
                "replicas in a shard's in-sync set",
                shard -> map.inSyncSets().get(shard.id()).members().size());
        shards.set(
                "slotkeeper.shard.acks",
                "acknowledgments that confirm a write to a shard",
                shard -> map.acksOf(shard).orElseThrow());
    }

    /** The label {@code shard} holds a group's name, and is empty for a cluster. */
    void observeBackups(Map<String, Long> goodBackups, long maxAgeMillis) {
        byShard(goodBackups.entrySet())
                .set(
                        "slotkeeper.backup.timestamp.seconds",
                        "Unix time at which the newest good backup began, 0 if no reported backup was good",
                        backup -> backup.getValue() / 1000.0);
        gauges(maxAgeMillis > 0 ? List.of(maxAgeMillis) : List.<Long>of(), _ -> Tags.empty())
                .set(
                        "slotkeeper.backup.max.age.seconds",
                        "the setting backup-max-age, if it is set",
                        millis -> millis / 1000.0);
    }

    private static List<Tags> findings(ClusterOverview overview) {
        Stream<Tags> shardFindings = overview.shards().stream()
                .flatMap(status ->
                        status.findings().stream().map(finding -> labels(status).and("code", finding.code())));
        Stream<Tags> clusterWarnings =
                overview.warnings().stream().map(finding -> Tags.of("shard", "", "code", finding.code()));
        return Stream.concat(shardFindings, clusterWarnings).toList();
    }

    private static Tags labels(ShardStatus status) {
        return Tags.of("shard", status.shard().id());
    }

    private Gauges<Map.Entry<String, Long>> byShard(Collection<Map.Entry<String, Long>> values) {
        return gauges(values, value -> Tags.of("shard", value.getKey()));
    }

    private <T> Gauges<T> gauges(Collection<T> items, Function<T, Tags> labels) {
        return (name, description, value) -> {
            Map<Tags, Double> values = new HashMap<>();
            items.forEach(item -> values.put(labels.apply(item), value.applyAsDouble(item)));
            series.computeIfAbsent(
                            name,
                            _ -> new GaugeSeries(MultiGauge.builder(name)
                                    .description(description)
                                    .register(registry)))
                    .set(values);
        };
    }

    private interface Gauges<T> {
        /** Replaces the gauges of a metric with one gauge per item. If several items have the same labels, the last item wins. */
        void set(String name, String description, ToDoubleFunction<T> value);
    }

    /**
     * A set of gauges that share a name and whose label sets change over time. A gauge stays registered when its value
     * changes. {@link MultiGauge} would replace the gauge instead, which takes time, and a scrape at that moment would miss
     * it. Written by one thread and read by any thread.
     */
    private static final class GaugeSeries {
        private final MultiGauge gauges;
        private volatile Map<Tags, Double> values = Map.of();

        GaugeSeries(MultiGauge gauges) {
            this.gauges = gauges;
        }

        void set(Map<Tags, Double> next) {
            boolean same = next.keySet().equals(values.keySet());
            values = next;
            if (!same) {
                gauges.register(next.keySet().stream()
                        .<MultiGauge.Row<?>>map(
                                tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, Double.NaN)))
                        .toList());
            }
        }
    }
}

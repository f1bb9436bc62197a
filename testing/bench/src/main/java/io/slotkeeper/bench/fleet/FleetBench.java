package io.slotkeeper.bench.fleet;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.bench.cluster.HostAgentContender;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.SentinelGroup;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.cluster.StandaloneNodes;
import io.slotkeeper.bench.fleet.FleetReport.HostLoss;
import io.slotkeeper.bench.fleet.FleetReport.Row;
import io.slotkeeper.bench.footprint.ProcessUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;

/**
 * Measures many groups of two on three hosts, first at rest and then while a host loses power. Slotkeeper and the Sentinels run one after the
 * other, because they would otherwise compete for the cores.
 *
 * @param busy the number of groups that receive writes before the cut. All do after it
 * @param rest the idle time before the CPU is measured
 * @param window the duration of that measurement, and of the writes before the cut
 */
public record FleetBench(BenchSetup layout, int busy, Duration rest, Duration window, Consumer<String> progress) {
    private static final Duration DOWN_AFTER = Duration.ofSeconds(1);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration AFTERMATH = Duration.ofSeconds(3);

    /** Three hosts share the cores, so starting all servers at once would starve the agents. */
    private static final int GROUPS_PER_STEP = 12;

    private static final double KIB_PER_MIB = 1024;
    private static final double NANOS_PER_MILLI = 1e6;

    /** Measures Slotkeeper and, if asked, the Sentinels. */
    public FleetReport run(BenchSession session, boolean withSentinel) {
        Site.missing().ifPresent(why -> {
            throw new BenchFailure("This benchmark needs network namespaces: " + why);
        });
        List<Row> rows = new ArrayList<>();
        rows.add(session.with(
                () -> Site.ofSharedHosts(layout),
                site -> session.with(() -> HostAgentContender.start(layout, site), fleet -> measure(fleet, site))));
        if (withSentinel) {
            progress.accept("sentinel: starting " + layout.shards() + " groups");
            rows.add(session.with(
                    () -> Site.ofSharedHosts(layout),
                    site -> session.with(
                            () -> new Sentinels(SentinelGroup.start(layout, site, DOWN_AFTER)),
                            set -> measure(set.group, site))));
        }
        return new FleetReport(layout.shards(), busy, rows);
    }

    private record Sentinels(SentinelGroup group) implements Disposable {
        @Override
        public void close() {
            group.close();
        }
    }

    private Row measure(HostAgentContender fleet, Site site) {
        int first = Site.CONTROL_HOSTS;
        progress.accept("slotkeeper: starting " + first + " groups");
        fleet.addGroups(0, first);
        Polls.pause(window.dividedBy(2));
        double smallMib = totalMib(fleet.agentPids());
        for (int from = first; from < layout.shards(); from += GROUPS_PER_STEP) {
            int to = Math.min(layout.shards(), from + GROUPS_PER_STEP);
            progress.accept("slotkeeper: growing to " + to + " groups");
            fleet.addGroups(from, to);
        }
        fleet.awaitHealthy();
        List<Long> all = new ArrayList<>(fleet.agentPids());
        all.addAll(fleet.coordinatorPids());
        double cpu = cpuAtRest("slotkeeper", all);
        return new Row(
                "slotkeeper",
                largestMib(fleet.agentPids()),
                (totalMib(fleet.agentPids()) - smallMib) / (layout.nodes() - 2 * first),
                largestMib(fleet.coordinatorPids()),
                cpu,
                loseHost("slotkeeper", new StandaloneNodes(fleet.addresses(), layout.shards()), site));
    }

    private Row measure(SentinelGroup sentinels, Site site) {
        double cpu = cpuAtRest("sentinel", sentinels.pids());
        return new Row(
                "sentinel 1000 ms",
                largestMib(sentinels.pids()),
                null,
                null,
                cpu,
                loseHost("sentinel", sentinels.nodes(), site));
    }

    private static double totalMib(List<Long> pids) {
        return pids.stream().mapToLong(pid -> ProcessUsage.of(pid).rssKib()).sum() / KIB_PER_MIB;
    }

    private static double largestMib(List<Long> pids) {
        return pids.stream()
                        .mapToLong(pid -> ProcessUsage.of(pid).rssKib())
                        .max()
                        .orElseThrow()
                / KIB_PER_MIB;
    }

    private double cpuAtRest(String name, List<Long> pids) {
        progress.accept(name + ": idle for " + rest.plus(window).toSeconds() + " s");
        Polls.pause(rest);
        List<ProcessUsage> before = pids.stream().map(ProcessUsage::of).toList();
        long from = System.nanoTime();
        Polls.pause(window);
        Duration between = Duration.ofNanos(System.nanoTime() - from);
        return IntStream.range(0, pids.size())
                .mapToDouble(i -> ProcessUsage.of(pids.get(i)).percentOfCoreSince(before.get(i), between))
                .sum();
    }

    /** Loses the host whose share of the primaries is nearest to a third. */
    private HostLoss loseHost(String name, StandaloneNodes nodes, Site site) {
        List<HostAndPort> primaries = IntStream.range(0, layout.shards())
                .mapToObj(group ->
                        nodes.primaryOf(group).orElseThrow(() -> new BenchFailure(name + ": a group has no primary.")))
                .toList();
        int victim = IntStream.range(0, Site.CONTROL_HOSTS)
                .boxed()
                .min(Comparator.comparingLong(
                        node -> Math.abs(Site.CONTROL_HOSTS * countOn(primaries, site.node(node)) - primaries.size())))
                .orElseThrow();
        List<GroupWriter> lost = new ArrayList<>();
        List<GroupWriter> others = new ArrayList<>();
        try {
            for (int group = 0; group < primaries.size(); group++) {
                HostAndPort primary = primaries.get(group);
                List<HostAndPort> pair = nodes.of(group);
                GroupWriter writer = new GroupWriter(primary, pair.get(1 - pair.indexOf(primary)));
                (primary.getHost().equals(site.node(victim)) ? lost : others).add(writer);
                if (group < busy) {
                    writer.start();
                }
            }
            progress.accept(
                    name + ": writing to " + busy + " groups, then losing a host with " + lost.size() + " primaries");
            Polls.pause(window);
            long cut = site.powerOffNode(victim);
            lost.forEach(GroupWriter::moveToReplica);
            others.forEach(GroupWriter::start);
            return awaitRecovery(cut, lost, others);
        } finally {
            lost.forEach(GroupWriter::close);
            others.forEach(GroupWriter::close);
        }
    }

    private static long countOn(List<HostAndPort> nodes, String host) {
        return nodes.stream().filter(node -> node.getHost().equals(host)).count();
    }

    private static HostLoss awaitRecovery(long cut, List<GroupWriter> lost, List<GroupWriter> others) {
        while (System.nanoTime() - cut < RECOVERY_TIMEOUT.toNanos()
                && lost.stream().anyMatch(writer -> writer.recoveredNanos().isEmpty())) {
            Polls.pause(Duration.ofMillis(200));
        }
        Polls.pause(AFTERMATH);
        double[] millis = lost.stream()
                .flatMapToLong(writer -> writer.recoveredNanos().stream())
                .mapToDouble(nanos -> (nanos - cut) / NANOS_PER_MILLI)
                .sorted()
                .toArray();
        return new HostLoss(
                lost.size(),
                lost.size() - millis.length,
                millis.length == 0 ? 0 : millis[millis.length / 2],
                millis.length == 0 ? 0 : millis[millis.length - 1],
                others.stream().mapToInt(GroupWriter::errors).sum(),
                others.stream().mapToLong(GroupWriter::slowestNanos).max().orElse(0) / NANOS_PER_MILLI);
    }
}

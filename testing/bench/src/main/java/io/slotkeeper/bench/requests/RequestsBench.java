package io.slotkeeper.bench.requests;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import redis.clients.jedis.UnifiedJedis;

/**
 * Kills the primary under a steady load, in Slotkeeper and in its rival, for a cluster and for a group.
 *
 * @param perSecond the rate of requests, which all go to the primary that is killed
 * @param slow the latency above which a request counts as delayed
 */
public record RequestsBench(RedisBinary binary, int rounds, int perSecond, Duration slow, Consumer<String> progress) {
    private static final int WARM_UP_SECONDS = 4;

    /** Measures the four systems, one at a time. */
    public Report run(BenchSession session) {
        BenchSetup cluster = new BenchSetup(binary, 3, 1);
        BenchSetup group = new BenchSetup(binary, 1, 1).withoutClusterMode();
        return new RequestsReport(
                rounds,
                List.of(
                        new RequestsReport.Pair(
                                measure(session, "Slotkeeper cluster", cluster, Deployment::slotkeeper),
                                measure(session, "Redis Cluster, 1 s timeout", cluster, Deployment::redisCluster)),
                        new RequestsReport.Pair(
                                measure(session, "Slotkeeper group", group, Deployment::slotkeeper),
                                measure(session, "Sentinel, 1 s timeout", group, Deployment::sentinel))));
    }

    private RequestsReport.Row measure(
            BenchSession session, String name, BenchSetup layout, BiFunction<BenchSetup, Site, Deployment> start) {
        progress.accept(name + ": starting");
        return new RequestsReport.Row(
                name,
                session.with(
                        () -> Site.loopback(layout),
                        site -> session.with(() -> start.apply(layout, site), this::crash)));
    }

    private SteadyLoad.Tally crash(Deployment system) {
        List<Runnable> toClose = new ArrayList<>();
        String prefix = "{" + HashTags.forSlot(0) + "}";
        SteadyLoad.Tally total = SteadyLoad.Tally.NONE;
        try (UnifiedJedis client = system.client().apply(toClose::add);
                SteadyLoad load =
                        new SteadyLoad(perSecond, slow, number -> client.set(prefix + number % perSecond, "value"))) {
            load.awaitPrompt(WARM_UP_SECONDS * perSecond);
            for (int round = 1; round <= rounds; round++) {
                RedisServer primary = system.currentPrimary();
                load.awaitPrompt(perSecond);
                primary.kill9();
                SteadyLoad.Tally tally = load.awaitPrompt(perSecond);
                progress.accept("crash " + round + " of " + rounds + ": " + tally.failed() + " failed, "
                        + tally.delayed() + " delayed");
                total = total.plus(tally);
                primary.restart();
                system.awaitHealthy().run();
            }
        } finally {
            toClose.forEach(Runnable::run);
        }
        return total;
    }
}

package io.slotkeeper.bench.scale;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.CoordinatorJvms;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.report.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures how the resource use of three coordinators grows with the number of nodes. Each size is measured with one
 * subscriber per coordinator, and the last size also with many subscribers.
 *
 * @param sizes the numbers of nodes, all even
 * @param maxConnections the maximum number of agent connections to each coordinator
 * @param window the duration of the measurement without failures
 */
public record ScaleBench(
        List<Integer> sizes,
        int maxConnections,
        int subscribers,
        Duration window,
        int kills,
        Consumer<String> progress) {

    /** Measures the sizes one after the other, each with new coordinators. */
    public Report run(BenchSession session) {
        List<ScaleReport.Row> rows = new ArrayList<>();
        for (int i = 0; i < sizes.size(); i++) {
            boolean withManySubscribers = i == sizes.size() - 1 && subscribers > Site.CONTROL_HOSTS;
            rows.addAll(run(
                    session,
                    sizes.get(i) / 2,
                    withManySubscribers ? List.of(Site.CONTROL_HOSTS, subscribers) : List.of(Site.CONTROL_HOSTS)));
        }
        return new ScaleReport(rows);
    }

    private List<ScaleReport.Row> run(BenchSession session, int shards, List<Integer> subscriberCounts) {
        progress.accept(2 * shards + " nodes: starting three coordinators");
        return session.with(
                () -> new CoordinatorJvms(Site.loopback(shards, 2 * shards), List.of("--adopt")), coordinators -> {
                    coordinators.start();
                    ScaleRun.awaitLeader(coordinators);
                    return session.with(
                            () -> new SimulatedAgents(shards, maxConnections, coordinators.agentAddresses()),
                            agents -> {
                                ScaleRun run = new ScaleRun(coordinators, agents, shards);
                                run.adopt();
                                return subscriberCounts.stream()
                                        .map(size -> measure(session, run, size))
                                        .toList();
                            });
                });
    }

    private ScaleReport.Row measure(BenchSession session, ScaleRun run, int subscriberCount) {
        progress.accept("measuring with " + subscriberCount + " subscribers");
        return session.with(() -> run.subscribe(subscriberCount), joined -> run.measure(joined, window, kills));
    }
}

package io.slotkeeper.bench.clients;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.QuickstartContender;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.testkit.Ballast;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs client libraries with and without their adapters against one cluster at the same time, so that all see the same
 * faults.
 */
public record ClientsBench(
        BenchSetup layout, int rounds, int ballastMebibytes, ProgramLibraries libraries, Consumer<String> progress) {
    /** How long a lost node stays down. */
    public static final Duration LOSS_DOWNTIME = Duration.ofSeconds(15);

    private static final Duration CRASH_DOWNTIME = Duration.ofSeconds(2);
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);
    private static final int WARM_UP_ANSWERS = 3000;
    private static final int ANSWERS_BEFORE = 100;
    private static final int ANSWERS_AFTER = 4;

    /** Measures all clients under all faults. */
    public ClientsReport run(
            BenchSession session,
            Collection<? extends MeasuredClient> clients,
            boolean plain,
            Collection<ClientFault> faults) {
        ClientsReport report = new ClientsReport();
        for (boolean lost : new boolean[] {false, true}) {
            List<ClientFault> now = faults.stream()
                    .filter(fault -> (fault == ClientFault.LOSS) == lost)
                    .toList();
            if (!now.isEmpty()) {
                session.with(
                        () -> QuickstartContender.start(layout, lost ? LOSS_DOWNTIME : CRASH_DOWNTIME), cluster -> {
                            measure(cluster, clients, plain, now, report);
                            return report;
                        });
            }
        }
        return report;
    }

    private void measure(
            QuickstartContender cluster,
            Collection<? extends MeasuredClient> clients,
            boolean plain,
            List<ClientFault> faults,
            ClientsReport report) {
        List<Application> applications = new ArrayList<>();
        try (SlotMapSubscription slots =
                        SlotMapSubscription.to(Coordinators.at(cluster.client().coordinators()));
                ShardFaults shardFaults = new ShardFaults(cluster, slots, layout.shards())) {
            ApplicationContext context =
                    new ApplicationContext(slots, cluster.addresses(), cluster.topologyPort(), libraries);
            clients.forEach(client -> client.start(context, plain, applications::add));
            awaitAnswers(applications, WARM_UP_ANSWERS);
            for (ClientFault fault : faults) {
                for (int round = 1; round <= rounds; round++) {
                    cluster.awaitHealthy();
                    injectFault(shardFaults, fault, applications, report);
                    report(applications, fault, round, report);
                }
            }
        } finally {
            applications.forEach(Application::close);
        }
    }

    private void injectFault(
            ShardFaults shard, ClientFault fault, List<Application> applications, ClientsReport report) {
        Ballast ballast = Ballast.on(shard.primary(), ballastMebibytes);
        try (ballast) {
            awaitAnswers(applications, ANSWERS_BEFORE);
            applications.forEach(Application::reset);
            report.addFailover(fault, shard.inject(fault));
            applications.forEach(ClientsBench::awaitAnswer);
        }
    }

    private void report(List<Application> applications, ClientFault fault, int round, ClientsReport report) {
        List<String> errorLines = new ArrayList<>();
        for (Application application : applications) {
            application.report(report.stats(application.name(), fault));
            errorLines.addAll(application.errors().stream()
                    .map(error -> application.name() + ": " + error)
                    .toList());
        }
        progress.accept(fault.label() + " " + round + " of " + rounds + ": " + report.lastRound(fault));
        errorLines.forEach(progress);
    }

    /** Waits for several answers in a row, because the first answer after a fault may come from another shard. */
    private static void awaitAnswer(Application application) {
        for (int i = 0; i < ANSWERS_AFTER; i++) {
            long now = System.nanoTime();
            Polls.until(() -> application.pendingSince(now), application.name(), ANSWER_TIMEOUT);
        }
    }

    private static void awaitAnswers(List<Application> applications, int count) {
        for (Application application : applications) {
            long before = application.answers();
            Polls.until(
                    () -> application.answers() - before < count
                            ? Optional.of("waiting for answers")
                            : Optional.empty(),
                    application.name(),
                    ANSWER_TIMEOUT);
        }
    }
}

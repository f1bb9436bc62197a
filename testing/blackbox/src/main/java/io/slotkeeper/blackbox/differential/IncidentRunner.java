package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.differential.Incident.Setup;
import io.slotkeeper.blackbox.differential.Measurement.Loss;
import io.slotkeeper.blackbox.differential.Measurement.Outage;
import io.slotkeeper.blackbox.differential.Measurement.Servers;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Product;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Names;
import io.slotkeeper.blackbox.plan.Part;
import io.slotkeeper.blackbox.round.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Runs one incident under one manager, inside a sandbox of its own:
 *
 * <ol>
 *   <li>The installation forms, and the application stores keys and starts to write.
 *   <li>The incident's actions run.
 *   <li>The run waits until writes succeed, and then until every running server is the primary or a replica with a link.
 *       Only then has the manager overwritten all that it is going to. Both waits have a limit.
 *   <li>All keys are read back.
 * </ol>
 */
public final class IncidentRunner {
    private static final int INITIAL_KEYS = 1_000;
    private static final long WARM_UP_MILLIS = 3_000;
    /** Outlasts Sentinel's 30 s and its election. */
    private static final long RECOVERY_MILLIS = 50_000;
    /** Outlasts the time in which Sentinel notices a second primary, and a full sync. */
    private static final long REJOIN_MILLIS = 25_000;

    private static final long STEADY_MILLIS = 3_000;
    private static final int READ_MILLIS = 5_000;

    private final Run run;
    private final Recorder recorder = new Recorder(false, List.of(Layout.MAIN_TAG));
    private final Set<Host> exited = ConcurrentHashMap.newKeySet();

    private IncidentRunner(Run run) {
        this.run = run;
    }

    /** Returns the {@link Measurement} as JSON, and saves the logs in the directory. */
    public static String run(Run run, Product product, Path logs) throws IOException {
        Files.createDirectories(logs);
        IncidentRunner runner = new IncidentRunner(run);
        Measurement measurement;
        try {
            measurement = runner.run(product, logs);
        } catch (IOException | RuntimeException e) {
            runner.recorder.note(e + " at " + Arrays.toString(e.getStackTrace()));
            measurement = Measurement.failed(run, e.toString());
        }
        Evidence.saveLogs(logs, runner.recorder.history());
        return measurement.toJson();
    }

    private Measurement run(Product product, Path logs) throws IOException {
        Incident incident = Incidents.named(run.incident());
        Scene scene = setUp(new Site(product, incident, run.mode()));
        try {
            int earlierReports = scene.manager().lossReports().size();
            long began = recorder.now();
            for (Action action : incident.actions()) {
                action.run(scene);
            }
            settle(scene);
            Optional<String> report =
                    scene.manager().lossReports().stream().skip(earlierReports).findFirst();
            return measure(scene, began, report.orElse(""));
        } finally {
            scene.manager().saveStatus(logs);
        }
    }

    private Scene setUp(Site site) throws IOException {
        Manager manager = switch (run.manager()) {
            case SLOTKEEPER -> new SlotkeeperManager(site);
            case NATIVE -> site.isCluster() ? new RedisClusterManager(site) : new SentinelManager(site);
            case NONE -> new NoManager(site);
        };
        Application application = new Application(site, manager.discovery(), recorder);
        Site.await(
                "a primary",
                () -> application.servingPrimaryOf(Layout.MAIN_TAG, 0).isPresent());
        if (!site.has(Setup.IDLE)) {
            application.store(Layout.MAIN_TAG, "initial", INITIAL_KEYS);
            application.startWriting();
            Site.await("steady writes", () -> isSteady(0));
        } else {
            Wait.millis(WARM_UP_MILLIS);
        }
        Host primary = application.primaryOf(Layout.MAIN_TAG);
        Host replica = site.servers().stream()
                .filter(host -> List.of(primary.address(), primary.dnsName())
                        .contains(site.replication(host).getOrDefault("master_host", "")))
                .findFirst()
                .orElseThrow(() -> new IOException(primary.name() + " has no replica"));
        recorder.note("the primary is " + primary.name() + ", and the replica is " + replica.name());
        site.lab().onRestart((host, part) -> {
            recorder.note("the service manager restarts the " + Names.of(part) + " on " + host.name());
            if (part == Part.SERVER) {
                exited.add(host);
            }
        });
        return new Scene(site, manager, application, recorder, primary, replica);
    }

    private void settle(Scene scene) {
        long since = recorder.now();
        recorder.note("the incident is over");
        if (Wait.until(RECOVERY_MILLIS, () -> isSteady(since))) {
            Wait.until(REJOIN_MILLIS, () -> haveRejoined(scene.site()));
            Wait.until(RECOVERY_MILLIS, () -> isSteady(since));
        }
    }

    /** Whether the timed writer has had only prompt writes lately, all of them after {@code since}. */
    private boolean isSteady(long since) {
        List<Write> writes = timedWrites(recorder.history().all(Write.class).toList(), since);
        int first = writes.size();
        while (first > 0 && Writes.isPrompt(writes.get(first - 1))) {
            first--;
        }
        return first < writes.size()
                && recorder.now() - writes.get(first).at() >= STEADY_MILLIS
                && recorder.now() - writes.get(writes.size() - 1).end() <= Writes.SLOW_MILLIS;
    }

    private static boolean haveRejoined(Site site) {
        return site.servers().stream()
                        .filter(host -> !host.service(Part.SERVER).isHeld() && !site.isLinked(host))
                        .count()
                <= site.shards();
    }

    private Measurement measure(Scene scene, long began, String report) throws IOException {
        long end = recorder.now();
        List<Write> writes = recorder.history().all(Write.class).toList();
        Optional<Host> primary = scene.application().servingPrimaryOf(Layout.MAIN_TAG, READ_MILLIS);
        Map<Host, Set<String>> keys = readKeys(scene.site());
        if (keys.isEmpty() || primary.filter(host -> !keys.containsKey(host)).isPresent()) {
            throw new IOException("the keys cannot be read back");
        }
        // Data that waits for the operator is not lost. Its cost is the outage.
        Collection<Set<String>> candidates = primary.isPresent() ? List.of(keys.get(primary.get())) : keys.values();
        List<Write> lost = writes.stream()
                .filter(write -> Writes.isAcknowledged(write)
                        && Ledger.isMissing(write.keys().get(0), candidates))
                .toList();
        if (!lost.isEmpty()) {
            recorder.note("the lost writes range from " + lost.get(0) + " to " + lost.get(lost.size() - 1));
        }
        long lostKeys = scene.application().ledger().lostKeys(candidates, keys.values());
        return new Measurement(
                run,
                "",
                new Loss(lost.size(), lostKeys, Writes.isTail(lost, writes), report),
                new Outage(Writes.outageMillis(timedWrites(writes, began), end), primary.isPresent()),
                servers(scene, keys.keySet()),
                recorder.now() / 1000);
    }

    private Servers servers(Scene scene, Set<Host> answering) {
        Servers servers = new Servers(new ArrayList<>(), new ArrayList<>());
        for (Host host : scene.site().servers()) {
            String role = host.equals(scene.primary())
                    ? "primary"
                    : host.equals(scene.replica()) ? "replica" : "other shard's server";
            if (exited.contains(host)) {
                servers.exited().add(role);
            } else if (answering.contains(host)) {
                servers.survived().add(role);
            }
        }
        return servers;
    }

    /** The keys of each server that answers. {@code KEYS} also works on a replica, and while the cluster is down. */
    private Map<Host, Set<String>> readKeys(Site site) {
        Map<Host, Set<String>> keys = new HashMap<>();
        for (Host host : site.servers()) {
            if (!host.service(Part.SERVER).isHeld()) {
                try (Resp server = site.connect(host, READ_MILLIS)) {
                    List<?> names = (List<?>) server.call("KEYS", "*");
                    keys.put(host, names.stream().map(String.class::cast).collect(Collectors.toSet()));
                    recorder.note(host.name() + " has " + names.size() + " keys");
                } catch (IOException e) {
                    recorder.note(host.name() + " cannot be read: " + e.getMessage());
                }
            }
        }
        return keys;
    }

    private static List<Write> timedWrites(List<Write> writes, long since) {
        return writes.stream()
                .filter(write -> write.name().equals(Application.TIMED_WRITER) && write.end() >= since)
                .toList();
    }
}

package io.slotkeeper.blackbox.round;

import io.slotkeeper.blackbox.check.SingleWriter;
import io.slotkeeper.blackbox.check.Violation;
import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.history.Event;
import io.slotkeeper.blackbox.history.Event.Probe;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Fleet;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Product;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults of a {@link Fleet}, one after another, while a client keeps writing directly to each server. */
public final class FleetScript {
    private static final long TIMEOUT_MILLIS = 120_000;
    private static final long PROBE_MILLIS = 50;
    private static final long FAULT_MILLIS = 5_000;

    /** How long two sites may both accept writes after their link has returned. TCP needs some of that to notice. */
    private static final long MEETING_MILLIS = 8_000;

    private final Product product;
    private final Fleet fleet;
    private final PrintStream out;
    private final Recorder recorder = new Recorder(false, List.copyOf(Fleet.GROUPS.keySet()));

    private FleetScript(Product product, PrintStream out) {
        this.product = product;
        this.fleet = new Fleet(product);
        this.out = out;
    }

    /** Returns the first problem. The clients run until the process ends. */
    public static Optional<String> run(Product product, PrintStream out) {
        FleetScript script = new FleetScript(product, out);
        script.fleet
                .hosts()
                .forEach(host -> Fleet.GROUPS
                        .keySet()
                        .forEach(group -> Thread.startVirtualThread(() -> script.keepWriting(host, group))));
        try {
            script.awaitReady();
            script.killHostAgent();
            script.cutOffMainSite();
            script.cutPowerOfMainSite();
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(e.getMessage());
        }
    }

    private void killHostAgent() {
        long start = step("the agent of a host with a primary dies");
        Host victim = fleet.mainSite().stream()
                .filter(host -> accepted("jobs", start - 1_000).anyMatch(host.name()::equals))
                .findFirst()
                .orElseThrow();
        victim.service(Part.AGENT).kill();
        Wait.millis(FAULT_MILLIS);
        awaitWrites(fleet.mainSite());

        step("that host is also cut off");
        List<Host> others =
                fleet.mainSite().stream().filter(host -> !host.equals(victim)).toList();
        isolate(victim);
        awaitWrites(others);
        Wait.millis(FAULT_MILLIS);
        victim.restore();
        awaitReady();
        requireSingleWriter(start);
    }

    private void cutOffMainSite() {
        step("the sites are separated, and the standby is promoted");
        isolate(fleet.standby());
        promoteStandby();

        long healed = step("the sites are connected again");
        fleet.standby().restore();
        Wait.millis(MEETING_MILLIS);
        rejoinAndMoveBack();
        requireSingleWriter(healed + MEETING_MILLIS);
    }

    private void cutPowerOfMainSite() {
        long start = step("the main site loses power with all its coordinators, and the standby is promoted");
        fleet.mainSite().forEach(Host::cutPower);
        promoteStandby();

        step("the main site returns");
        fleet.mainSite().forEach(Host::restore);
        rejoinAndMoveBack();
        requireSingleWriter(start);
    }

    private void promoteStandby() {
        List<Host> site = List.of(fleet.standby());
        await(
                "the standby site to notice",
                () -> product.cli(site, "site", "promote", "remote", "--dry-run")
                        .output()
                        .contains("2 of the primaries"));
        require(product.cli(site, "site", "promote", "remote", "--yes"));
        awaitWrites(site);
    }

    /** A counter that only grows shows that the move back has lost no write. */
    private void rejoinAndMoveBack() {
        require(product.cli(fleet.hosts(), "site", "rejoin", "--timeout=2m"));
        step("the primaries move back");
        long before = counter(fleet.standby());
        long start = recorder.now();
        require(product.cli(fleet.hosts(), "site", "promote", "db1"));
        awaitWrites(fleet.mainSite());
        awaitReady();
        long acknowledged = accepted("jobs", start + 1).count();
        long present = fleet.mainSite().stream().mapToLong(this::counter).max().orElseThrow() - before;
        if (present < acknowledged) {
            throw new IllegalStateException(
                    "the move back has kept only " + present + " of " + acknowledged + " acknowledged writes");
        }
    }

    private long step(String text) {
        out.printf("%4d s  %s%n", recorder.now() / 1000, text);
        return recorder.now();
    }

    private void isolate(Host host) {
        String others = fleet.hosts().stream()
                .filter(it -> !it.equals(host))
                .map(Host::address)
                .collect(Collectors.joining(", ", "{ ", " }"));
        host.network().filter(List.of("input ip saddr " + others + " drop", "output ip daddr " + others + " drop"));
    }

    private Resp connect(Host host, String group) {
        return new Resp(host.address(), Fleet.GROUPS.get(group), 1_000, fleet.login());
    }

    private void keepWriting(Host host, String group) {
        try (Resp server = connect(host, group)) {
            while (true) {
                long sent = recorder.now();
                boolean accepted = increment(server);
                recorder.add(new Probe(sent, recorder.now(), group, host.name(), accepted));
                Wait.millis(PROBE_MILLIS);
            }
        }
    }

    private static boolean increment(Resp server) {
        try {
            return server.call("INCR", "counter") instanceof Long;
        } catch (IOException refused) {
            return false;
        }
    }

    private long counter(Host host) {
        try (Resp server = connect(host, "jobs")) {
            return Long.parseLong((String) server.call("GET", "counter"));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the counter on " + host.name(), e);
        }
    }

    /** Returns the host of each accepted write that was sent since then. */
    private Stream<String> accepted(String group, long since) {
        return recorder.history()
                .all(Probe.class)
                .filter(it -> it.accepted() && it.tag().equals(group) && it.at() >= since)
                .map(Probe::server);
    }

    private void awaitWrites(List<Host> hosts) {
        long since = recorder.now();
        List<String> names = hosts.stream().map(Host::name).toList();
        await(
                "writes to all groups on " + names,
                () -> Fleet.GROUPS.keySet().stream()
                        .allMatch(group -> accepted(group, since).anyMatch(names::contains)));
    }

    private void awaitReady() {
        await(
                "healthy groups and a ready standby site",
                () -> product.cli(fleet.mainSite(), "status").code() == 0
                        && product.cli(fleet.hosts(), "site", "status").code() == 0);
        // A primary can be replaced only once its replicas' agents hold their timers again.
        Wait.millis(FAULT_MILLIS);
        awaitWrites(fleet.mainSite());
    }

    private void requireSingleWriter(long since) {
        History all = recorder.history();
        List<Event> events =
                all.events().stream().filter(event -> event.at() >= since).toList();
        List<Violation> violations = SingleWriter.check(new History(false, all.tags(), events));
        if (!violations.isEmpty()) {
            throw new IllegalStateException(violations.toString());
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Wait.until(TIMEOUT_MILLIS, condition)) {
            throw new IllegalStateException("timed out waiting for " + what);
        }
    }

    private static void require(Shell.Result result) {
        if (result.code() != 0) {
            throw new IllegalStateException("a command has failed: " + result.output());
        }
    }
}

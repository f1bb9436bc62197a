package io.slotkeeper.blackbox.nemesis;

import io.slotkeeper.blackbox.client.MapFollower;
import io.slotkeeper.blackbox.history.Event.Healed;
import io.slotkeeper.blackbox.history.Event.Injected;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Injection;
import io.slotkeeper.blackbox.plan.Part;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Injects the faults of one round, records them, and heals them. */
public final class Nemesis {
    /** Shorter than the lag at which a replica leaves the in-sync set. */
    private static final long LAG_MILLIS = 400;

    private final Installation installation;
    private final Recorder recorder;
    private final Roles roles;
    private final Set<Host> damaged = new LinkedHashSet<>();

    public Nemesis(Installation installation, Recorder recorder, MapFollower maps) {
        this.installation = installation;
        this.recorder = recorder;
        this.roles = new Roles(installation, maps);
        recorder.note("the leader is " + roles.leader(damaged).name());
    }

    public void inject(Injection injection) {
        Wait.millis(injection.delayMillis());
        Host host = roles.find(injection, damaged);
        Part part = injection.target().part();
        List<Host> peers = peers(injection, host);
        recorder.add(new Injected(
                recorder.now(),
                injection.fault(),
                part,
                host.name(),
                peers.stream().map(Host::name).toList()));
        damaged.add(host);
        apply(injection.fault(), part, host, peers);
    }

    public void heal() {
        recorder.add(new Healed(recorder.now()));
        damaged.forEach(Host::restore);
        damaged.clear();
    }

    private static void apply(Fault fault, Part part, Host host, List<Host> peers) {
        switch (fault) {
            case KILL -> host.service(part).kill();
            case RESTART -> host.service(part).restart();
            case STOP -> host.service(part).stop();
            case FREEZE -> host.service(part).freeze();
            case LOSE_DISK -> host.loseDisk(part);
            case POWER_CUT -> host.cutPower();
            case LAG_AND_KILL -> {
                host.network().filter(Firewall.rules(fault, part, peers));
                Wait.millis(LAG_MILLIS);
                host.service(part).kill();
            }
            default -> host.network().filter(Firewall.rules(fault, part, peers));
        }
    }

    /** The hosts that the fault separates from its target. */
    private List<Host> peers(Injection injection, Host host) {
        // The pick has already chosen between two hosts for the role.
        int pick = injection.pick() / 2;
        return switch (injection.fault()) {
            case ISOLATE, ISOLATE_AGENT, DROP_INBOUND, DROP_OUTBOUND, REJECT ->
                Roles.without(host, installation.hosts());
            case CUT_FROM_SERVERS -> Roles.without(host, installation.servers());
            case CUT_FROM_COORDINATORS -> Roles.without(host, installation.coordinators());
            case CUT_LINK -> List.of(Roles.preferring(peer -> true, Roles.without(host, linksThatMatter(host)), pick));
            case LAG_AND_KILL ->
                List.of(Roles.preferring(peer -> !damaged.contains(peer), Roles.without(host, roles.shard()), pick));
            case KILL, RESTART, STOP, LOSE_DISK, FREEZE, POWER_CUT, HIDE_BY_REJECT, HIDE_BY_DROP -> List.of();
        };
    }

    /** Little depends on the link between a node and a follower, or between the nodes of different shards. */
    private List<Host> linksThatMatter(Host host) {
        Host leader = roles.leader(damaged);
        if (host.equals(leader)) {
            return Stream.concat(installation.coordinators().stream(), roles.shard().stream())
                    .toList();
        }
        return installation.coordinators().contains(host)
                ? installation.coordinators()
                : Stream.concat(Stream.of(leader), roles.shard().stream()).toList();
    }
}

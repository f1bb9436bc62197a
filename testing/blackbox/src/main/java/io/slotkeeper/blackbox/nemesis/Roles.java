package io.slotkeeper.blackbox.nemesis;

import io.slotkeeper.blackbox.client.MapFollower;
import io.slotkeeper.blackbox.client.Rest;
import io.slotkeeper.blackbox.client.SlotMap;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Injection;
import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Target;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the host that has a role now, as an operator would. */
final class Roles {
    private static final long SUCCESSOR_MILLIS = 5_000;

    private final Installation installation;
    private final MapFollower maps;
    private Host leader;

    Roles(Installation installation, MapFollower maps) {
        this.installation = installation;
        this.maps = maps;
        this.leader = installation.coordinators().get(0);
    }

    /**
     * A fault on a dead process would test nothing, so this waits a while for a successor, and prefers the replica or
     * follower that is still running.
     */
    Host find(Injection injection, Set<Host> damaged) {
        Predicate<Host> running =
                host -> !host.service(injection.target().part()).isHeld();
        Wait.until(
                SUCCESSOR_MILLIS,
                () -> holders(injection.target(), damaged).stream().anyMatch(running));
        List<Host> holders = holders(injection.target(), damaged);
        return preferring(running, holders, injection.pick());
    }

    /** The hosts of the shard that the faults aim at, the primary first. */
    List<Host> shard() {
        SlotMap.Shard shard = maps.map().shardOf(Layout.MAIN_TAG).orElseThrow();
        Stream<String> replicas =
                shard.replicas().stream().map(SlotMap.Node::address).sorted();
        return Stream.concat(Stream.of(shard.primary().address()), replicas)
                .distinct()
                .map(installation::hostAt)
                .toList();
    }

    /** Only undamaged coordinators are asked, because the others answer late or wrongly. */
    Host leader(Set<Host> damaged) {
        List<Host> all = installation.coordinators();
        String name = Rest.getFromAny(
                        all.stream().filter(host -> !damaged.contains(host)).toList(), "/v1/status")
                .path("leader")
                .asText();
        leader = all.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElse(leader);
        return leader;
    }

    private List<Host> holders(Target target, Set<Host> damaged) {
        return switch (target) {
            case PRIMARY, PRIMARY_AGENT -> shard().stream().limit(1).toList();
            case REPLICA, REPLICA_AGENT -> shard().stream().skip(1).toList();
            case LEADER -> List.of(leader(damaged));
            case FOLLOWER -> without(leader(damaged), installation.coordinators());
        };
    }

    static List<Host> without(Host host, List<Host> hosts) {
        return hosts.stream().filter(other -> !other.equals(host)).toList();
    }

    static Host preferring(Predicate<Host> preferred, List<Host> hosts, int pick) {
        List<Host> choices = hosts.stream().anyMatch(preferred)
                ? hosts.stream().filter(preferred).toList()
                : hosts;
        return choices.get(pick % choices.size());
    }
}

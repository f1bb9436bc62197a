package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.simulation.machine.FakeNetwork;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Network faults between hosts. Each cut heals after a while.
 */
final class NetworkFaults {
    private static final double LATE_SHARE = 0.3;
    private static final int MAX_DELAY_MILLIS = 2000;
    private static final long LONG_MILLIS = 2000;

    private NetworkFaults() {}

    static String isolate(Storm storm, Fault fault) {
        return isolate(storm, storm.agent(fault.first()).name(), fault);
    }

    static String isolatePrimary(Storm storm, Fault fault) {
        return isolate(storm, storm.primary(fault.first()).name(), fault);
    }

    static String isolateCoordinator(Storm storm, Fault fault) {
        return isolate(storm, storm.coordinator(fault.first()).name(), fault);
    }

    static String isolateLeader(Storm storm, Fault fault) {
        return isolate(storm, storm.cluster().leader().name(), fault);
    }

    static String isolate(Storm storm, String host, Fault fault) {
        List<String> others =
                storm.hosts().stream().filter(h -> !h.equals(host)).toList();
        return cut(storm, List.of(host), others, true, fault);
    }

    static String cutFromCoordinators(Storm storm, Fault fault) {
        return cut(storm, List.of(storm.agent(fault.first()).name()), storm.coordinatorHosts(), true, fault);
    }

    static String cutPrimaryFromCoordinators(Storm storm, Fault fault) {
        return cut(storm, List.of(storm.primary(fault.first()).name()), storm.coordinatorHosts(), true, fault);
    }

    static String cutPair(Storm storm, Fault fault) {
        return cut(storm, List.of(storm.host(fault.first())), List.of(storm.host(fault.second())), true, fault);
    }

    /** Cuts one direction: from one host to another, from one host to all, or from all to one. */
    static String cutOneWay(Storm storm, Fault fault) {
        String host = storm.host(fault.first());
        List<String> others = fault.second() % 3 == 0
                ? List.of(storm.host(fault.second() / 3))
                : storm.hosts().stream().filter(h -> !h.equals(host)).toList();
        return fault.second() % 3 == 1
                ? cut(storm, others, List.of(host), false, fault)
                : cut(storm, List.of(host), others, false, fault);
    }

    static String cutZone(Storm storm, Fault fault) {
        List<String> inside = storm.zone(fault.first());
        List<String> outside = new ArrayList<>(storm.hosts());
        outside.removeAll(inside);
        return inside.isEmpty() || outside.isEmpty() ? "" : cut(storm, inside, outside, true, fault);
    }

    /** Partitions the leader and one primary from all other hosts, for longer than it takes to replace both. */
    static String cutLeaderAndPrimary(Storm storm, Fault fault) {
        List<String> inside = List.of(
                storm.cluster().leader().name(), storm.primary(fault.first()).name());
        List<String> outside = new ArrayList<>(storm.hosts());
        outside.removeAll(inside);
        return cut(storm, inside, outside, true, fault.withDuration(LONG_MILLIS + fault.second() % MAX_DELAY_MILLIS));
    }

    static String cut(Storm storm, List<String> from, List<String> to, boolean bothWays, Fault fault) {
        FakeNetwork network = storm.cluster().network();
        List<String[]> directions = new ArrayList<>();
        for (String one : from) {
            for (String other : to) {
                if (!one.equals(other)) {
                    directions.add(new String[] {one, other});
                    if (bothWays) {
                        directions.add(new String[] {other, one});
                    }
                }
            }
        }
        directions.forEach(direction -> network.cut(direction[0], direction[1]));
        storm.scheduleEnd(fault.durationMillis(), "network restored from " + from + " to " + to, () -> {
            directions.forEach(direction -> network.uncut(direction[0], direction[1]));
            storm.cluster().redis().gossipSoon();
        });
        return "network cut from " + from + " to " + to + (bothWays ? ", in both directions" : "");
    }

    static String delay(Storm storm, Fault fault) {
        FakeNetwork network = storm.cluster().network();
        long micros = 1000L + fault.first() % 2_000_000;
        network.delay(LATE_SHARE, micros);
        storm.scheduleEnd(fault.durationMillis(), "message delays are back to normal", storm::restoreDefaultDelays);
        return "a third of all messages is up to " + micros / 1000 + " ms late";
    }

    static String delayCommand(Storm storm, Fault fault) {
        // A storm has no managed users, settings or functions, and does not rebalance by memory.
        List<CommandType> types = Arrays.stream(CommandType.values())
                .filter(type -> type != CommandType.DECLARE && type != CommandType.DISCLOSE)
                .filter(type -> type != CommandType.MEASURE_SLOTS && type != CommandType.INHERIT)
                .toList();
        return delay(storm, types.get(fault.first() % types.size()), fault);
    }

    static String delayPromotion(Storm storm, Fault fault) {
        return delay(storm, CommandType.PROMOTE, fault);
    }

    static String delayReplicate(Storm storm, Fault fault) {
        return delay(storm, CommandType.REPLICATE, fault);
    }

    private static String delay(Storm storm, CommandType type, Fault fault) {
        long millis = fault.second() % MAX_DELAY_MILLIS;
        storm.cluster().bus().delayNext(type, millis);
        return "the next " + type + " command is " + millis + " ms late";
    }
}

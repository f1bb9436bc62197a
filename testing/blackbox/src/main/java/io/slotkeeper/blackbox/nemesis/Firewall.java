package io.slotkeeper.blackbox.nemesis;

import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import java.util.List;
import java.util.stream.Collectors;

/** The nftables rules of the network faults. All of them are on the target's host, so each fault begins atomically. */
final class Firewall {
    private static final String RESET = " reject with tcp reset";
    private static final String AGENT = " meta skgid " + Installation.AGENT_GID;

    private Firewall() {}

    /** {@code peers} are the hosts that the fault separates the target from. */
    static List<String> rules(Fault fault, Part part, List<Host> peers) {
        String addresses = peers.stream().map(Host::address).collect(Collectors.joining(", ", "{ ", " }"));
        String from = "input ip saddr " + addresses;
        String to = "output ip daddr " + addresses;
        return switch (fault) {
            case ISOLATE, ISOLATE_AGENT, CUT_LINK, CUT_FROM_SERVERS, CUT_FROM_COORDINATORS, LAG_AND_KILL ->
                part == Part.AGENT
                        ? List.of(from + " tcp dport 5701 drop", from + AGENT + " drop", to + AGENT + " drop")
                        : List.of(from + " drop", to + " drop");
            case DROP_INBOUND -> List.of(from + " drop");
            case DROP_OUTBOUND -> List.of(to + " drop");
            case REJECT ->
                switch (part) {
                    case SERVER -> List.of(from + " tcp dport { 6379, 16379 }" + RESET);
                    case AGENT -> List.of(to + AGENT + " meta l4proto tcp" + RESET);
                    case COORDINATOR -> List.of(from + " tcp dport 1-32767" + RESET);
                };
            case HIDE_BY_REJECT -> List.of("input iif lo tcp dport 6379" + RESET);
            case HIDE_BY_DROP -> List.of("input iif lo tcp dport 6379 drop");
            case KILL, RESTART, STOP, LOSE_DISK, FREEZE, POWER_CUT ->
                throw new IllegalArgumentException(fault + " is no network fault");
        };
    }
}

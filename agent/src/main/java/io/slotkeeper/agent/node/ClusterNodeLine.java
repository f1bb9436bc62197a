package io.slotkeeper.agent.node;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of {@code CLUSTER NODES}: what the node that was asked believes of another.
 *
 * @param id its node id
 * @param host its address, empty while unknown
 * @param port its client port
 * @param busPort its cluster bus port
 * @param hostname the name that it tells clients besides its address, empty when it has none
 * @param flags as Redis writes them
 * @param primary the primary it follows
 * @param configEpoch its config epoch
 * @param connected whether the node that was asked has a connection to it
 * @param pingPending whether that node waits for its answer to a ping
 * @param slots the slots it owns; open migrations do not count
 * @param openSlots its open migrations; a node tells only its own
 */
public record ClusterNodeLine(
        NodeId id,
        String host,
        int port,
        int busPort,
        String hostname,
        Set<String> flags,
        Optional<NodeId> primary,
        long configEpoch,
        boolean connected,
        boolean pingPending,
        SlotSet slots,
        List<OpenSlotGroup> openSlots) {
    private static final int FIXED_WORDS = 8;
    /** After the number: {@code [slot->-id]} is on its way out, {@code [slot-<-id]} on its way in. */
    private static final Pattern WAY = Pattern.compile("-([<>])-([0-9a-f]{40})\\]");

    static ClusterNodeLine parse(String line) {
        String[] words = line.strip().split(" ", -1);
        if (words.length < FIXED_WORDS) {
            throw new IllegalArgumentException(
                    "'" + line + "' is not a line of CLUSTER NODES; it has fewer than " + FIXED_WORDS + " words");
        }
        // host:port@busport[,hostname[,name=value…]]; the host may hold colons (IPv6) or be empty.
        String[] addresses = words[1].split(",", -1);
        String address = addresses[0];
        int at = address.indexOf('@');
        int colon = address.lastIndexOf(':', at < 0 ? address.length() : at);
        return new ClusterNodeLine(
                new NodeId(words[0]),
                address.substring(0, Math.max(colon, 0)),
                Integer.parseInt(address.substring(colon + 1, at < 0 ? address.length() : at)),
                at < 0 ? 0 : Integer.parseInt(address.substring(at + 1)),
                addresses.length > 1 && !addresses[1].contains("=") ? addresses[1] : "",
                Set.of(words[2].split(",", -1)),
                words[3].equals("-") ? Optional.empty() : Optional.of(new NodeId(words[3])),
                Long.parseLong(words[6]),
                words[7].equals("connected"),
                !words[4].equals("0"),
                slots(words),
                openSlots(words));
    }

    /** Whether this line is about the node that was asked. */
    public boolean myself() {
        return flags.contains("myself");
    }

    /**
     * Whether the node that was asked cannot reach this one. A connection attempt to an address that drops packets is listed as {@code connected},
     * so only the failure flags show that case. {@code fail} stays set for a while after a node is back, but pings are answered then.
     */
    public boolean unreachable() {
        return !connected || (pingPending && (flags.contains("fail?") || flags.contains("fail")));
    }

    /** Whether the nodes have shaken hands and know each other's address. */
    public boolean known() {
        return !inHandshake() && !flags.contains("noaddr");
    }

    /** Whether the nodes have not shaken hands yet; its id is not its own then. */
    public boolean inHandshake() {
        return flags.contains("handshake");
    }

    private static SlotSet slots(String[] words) {
        List<SlotRange> ranges = new ArrayList<>();
        for (int i = FIXED_WORDS; i < words.length; i++) {
            if (!words[i].isEmpty() && !words[i].startsWith("[")) {
                ranges.add(SlotRange.parse(words[i]));
            }
        }
        return SlotSet.of(ranges);
    }

    /** Slots of a move differ in their number only. */
    private static List<OpenSlotGroup> openSlots(String[] words) {
        Map<String, BitSet> ways = new LinkedHashMap<>();
        for (int i = FIXED_WORDS; i < words.length; i++) {
            String word = words[i];
            int dash = word.indexOf('-');
            if (word.startsWith("[") && dash > 0) {
                ways.computeIfAbsent(word.substring(dash), way -> new BitSet())
                        .set(Integer.parseInt(word, 1, dash, 10));
            }
        }
        List<OpenSlotGroup> open = new ArrayList<>();
        ways.forEach((way, slots) -> {
            Matcher known = WAY.matcher(way);
            if (known.matches()) {
                open.add(new OpenSlotGroup(
                        known.group(1).equals(">") ? Direction.MIGRATING : Direction.IMPORTING,
                        new NodeId(known.group(2)),
                        SlotSet.ofSlots(slots.stream())));
            }
        });
        return open;
    }

    /** The slots that it has marked as on their way in. */
    public SlotSet imports() {
        return OpenSlotGroup.all(openSlots.stream()
                .filter(open -> open.direction() == Direction.IMPORTING)
                .toList());
    }
}

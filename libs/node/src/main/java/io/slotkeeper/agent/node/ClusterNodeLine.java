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
 * One line of {@code CLUSTER NODES}: the queried node's view of one node.
 *
 * @param id the node ID
 * @param host the node's address; empty while unknown
 * @param port the client port
 * @param busPort the cluster bus port
 * @param hostname the host name that the node announces to clients in addition to its address; empty if it has none
 * @param flags the flags as Redis prints them
 * @param primary the primary from which the node replicates
 * @param configEpoch the node's config epoch
 * @param connected whether the queried node has a cluster bus link to this node
 * @param pingPending whether the queried node is waiting for this node's pong
 * @param slots the slots that the node owns, ignoring IMPORTING and MIGRATING states
 * @param openSlots the slots in IMPORTING or MIGRATING state; a node lists only its own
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
    private static final int FIXED_FIELDS = 8;
    /**
     * Matches the part after the slot number: {@code [slot->-id]} is MIGRATING, and {@code [slot-<-id]} is IMPORTING.
     */
    private static final Pattern OPEN_SLOT_SUFFIX = Pattern.compile("-([<>])-([0-9a-f]{40})\\]");

    static ClusterNodeLine parse(String line) {
        String[] words = line.strip().split(" ", -1);
        if (words.length < FIXED_FIELDS) {
            throw new IllegalArgumentException(
                    "'" + line + "' is not a line of CLUSTER NODES; it has fewer than " + FIXED_FIELDS + " fields");
        }
        // The format is host:port@busport[,hostname[,name=value…]]. The host may contain colons (IPv6) or be empty.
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

    /** Returns whether this line describes the queried node. */
    public boolean myself() {
        return flags.contains("myself");
    }

    /**
     * Returns whether the queried node cannot reach this node. A connection attempt to an address that drops packets is
     * listed as {@code connected}, so only the failure flags reveal that case. {@code fail} stays set for a while after
     * a node is back, but no ping is pending then.
     */
    public boolean unreachable() {
        return !connected || (pingPending && (flags.contains("fail?") || flags.contains("fail")));
    }

    /** Returns whether the handshake is complete and the node's address is known. */
    public boolean known() {
        return !inHandshake() && !flags.contains("noaddr");
    }

    /**
     * Returns whether the handshake is still in progress. Until it completes, {@link #id} is not the node's real ID.
     */
    public boolean inHandshake() {
        return flags.contains("handshake");
    }

    private static SlotSet slots(String[] words) {
        List<SlotRange> ranges = new ArrayList<>();
        for (int i = FIXED_FIELDS; i < words.length; i++) {
            if (!words[i].isEmpty() && !words[i].startsWith("[")) {
                ranges.add(SlotRange.parse(words[i]));
            }
        }
        return SlotSet.of(ranges);
    }

    /**
     * Groups the IMPORTING and MIGRATING slots by direction and remote node. The entries of one migration differ only
     * in the slot number.
     */
    private static List<OpenSlotGroup> openSlots(String[] words) {
        Map<String, BitSet> slotsBySuffix = new LinkedHashMap<>();
        for (int i = FIXED_FIELDS; i < words.length; i++) {
            String word = words[i];
            int dash = word.indexOf('-');
            if (word.startsWith("[") && dash > 0) {
                slotsBySuffix
                        .computeIfAbsent(word.substring(dash), suffix -> new BitSet())
                        .set(Integer.parseInt(word, 1, dash, 10));
            }
        }
        List<OpenSlotGroup> open = new ArrayList<>();
        slotsBySuffix.forEach((suffix, slots) -> {
            Matcher matcher = OPEN_SLOT_SUFFIX.matcher(suffix);
            if (matcher.matches()) {
                open.add(new OpenSlotGroup(
                        matcher.group(1).equals(">") ? Direction.MIGRATING : Direction.IMPORTING,
                        new NodeId(matcher.group(2)),
                        SlotSet.ofSlots(slots.stream())));
            }
        });
        return open;
    }

    /** Returns the slots that the node has in IMPORTING state. */
    public SlotSet importingSlots() {
        return OpenSlotGroup.all(openSlots.stream()
                .filter(open -> open.direction() == Direction.IMPORTING)
                .toList());
    }
}

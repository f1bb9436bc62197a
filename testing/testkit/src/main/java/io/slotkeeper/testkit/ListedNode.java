package io.slotkeeper.testkit;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.HostAndPort;

/**
 * One line of {@code CLUSTER NODES}: one node's view of a node.
 *
 * @param id 40 hex digits
 * @param address the host is empty while the node does not know its own address
 * @param flags as Redis prints them: {@code myself}, {@code master}, {@code slave}, {@code fail?} …
 * @param primaryId the primary of a replica
 * @param configEpoch if several nodes claim a slot, the highest config epoch wins
 * @param linkUp whether the cluster bus link is connected
 */
public record ListedNode(
        String id,
        HostAndPort address,
        Set<String> flags,
        Optional<String> primaryId,
        long configEpoch,
        boolean linkUp,
        Slots slots) {

    /** The slots of a node. Callers must not modify the set. */
    public record Slots(BitSet set) {
        /** Returns whether the slot is in the set. */
        public boolean contains(int slot) {
            return set.get(slot);
        }

        /** Returns the number of slots. */
        public int count() {
            return set.cardinality();
        }
    }

    /** Returns whether this line describes the queried node itself. */
    public boolean myself() {
        return flags.contains("myself");
    }

    /** Returns whether the node is listed as a primary. */
    public boolean primary() {
        return flags.contains("master");
    }

    /** Returns whether the node is flagged {@code fail} or {@code fail?}. */
    public boolean failing() {
        return flags.contains("fail") || flags.contains("fail?");
    }

    /**
     * Parses the reply of {@code CLUSTER NODES}.
     *
     * @throws IllegalArgumentException if a line is malformed
     */
    public static List<ListedNode> parse(String reply) {
        return reply.lines()
                .filter(line -> !line.isBlank())
                .map(ListedNode::parseLine)
                .toList();
    }

    private static ListedNode parseLine(String line) {
        String[] words = line.strip().split(" ", -1);
        if (words.length < 8) {
            throw new IllegalArgumentException("Not a line of CLUSTER NODES: " + line);
        }
        return new ListedNode(
                words[0],
                parseAddress(words[1]),
                Set.of(words[2].split(",", -1)),
                words[3].equals("-") ? Optional.empty() : Optional.of(words[3]),
                Long.parseLong(words[6]),
                words[7].equals("connected"),
                parseSlots(words));
    }

    /** Parses {@code host:port@busport[,hostname]}. An IPv6 host contains colons. */
    private static HostAndPort parseAddress(String text) {
        String beforeBus = text.split("@", 2)[0];
        int colon = beforeBus.lastIndexOf(':');
        return new HostAndPort(beforeBus.substring(0, colon), Integer.parseInt(beforeBus.substring(colon + 1)));
    }

    private static Slots parseSlots(String[] words) {
        BitSet set = new BitSet();
        for (int i = 8; i < words.length; i++) {
            // [slot->-id] and [slot-<-id] are open migrations, not ownership.
            if (!words[i].startsWith("[")) {
                String[] ends = words[i].split("-", 2);
                set.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1);
            }
        }
        return new Slots(set);
    }
}

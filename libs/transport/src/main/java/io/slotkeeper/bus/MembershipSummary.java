package io.slotkeeper.bus;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * A summary of the Hazelcast cluster that a coordinator belongs to. Immutable.
 *
 * @param coordinators the number of coordinators in that cluster
 * @param members the total number of members in that cluster
 * @param oldest the {@code host:port} of the oldest member, which identifies the cluster
 * @param sender the {@code host:port} of the coordinator that sends the summary
 */
record MembershipSummary(int coordinators, int members, String oldest, String sender) {
    /** Orders clusters as Hazelcast's own merge does, so that two clusters never try to join each other. */
    private static final Comparator<MembershipSummary> MERGE_ORDER = Comparator.comparingInt(
                    MembershipSummary::coordinators)
            .thenComparingInt(MembershipSummary::members)
            .thenComparing(MembershipSummary::oldest, Comparator.reverseOrder());

    /** Returns the summary of a cluster, or empty while the local member belongs to none. */
    static Optional<MembershipSummary> of(Cluster cluster) {
        Set<Member> all = cluster.getMembers();
        int coordinators =
                (int) all.stream().filter(each -> !each.isLiteMember()).count();
        return all.stream()
                .findFirst()
                .map(oldest -> new MembershipSummary(
                        coordinators, all.size(), addressOf(oldest), addressOf(cluster.getLocalMember())));
    }

    static String addressOf(Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }

    /** Returns whether the members of this cluster must join the other cluster. */
    boolean shouldMergeInto(MembershipSummary other) {
        return !oldest.equals(other.oldest) && MERGE_ORDER.compare(this, other) < 0;
    }

    byte[] encode() {
        return (coordinators + " " + members + " " + oldest + " " + sender).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Decodes a summary, and ignores extra fields that a later release may add. Returns empty for a malformed message.
     */
    static Optional<MembershipSummary> decode(byte[] message) {
        String[] words = new String(message, StandardCharsets.UTF_8).split(" ", -1);
        return (words.length >= 4 && words[0].matches("[0-9]{1,9}") && words[1].matches("[0-9]{1,9}"))
                ? Optional.of(new MembershipSummary(
                        Integer.parseInt(words[0]), Integer.parseInt(words[1]), words[2], words[3]))
                : Optional.empty();
    }
}

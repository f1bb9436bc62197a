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
 * @param teller the {@code host:port} of the coordinator that sends the summary
 */
record Company(int coordinators, int members, String oldest, String teller) {
    /** Orders clusters as Hazelcast's own merge does, so that two clusters never try to join each other. */
    private static final Comparator<Company> BY_RANK = Comparator.comparingInt(Company::coordinators)
            .thenComparingInt(Company::members)
            .thenComparing(Company::oldest, Comparator.reverseOrder());

    /** Returns the summary of a cluster, or empty while the local member belongs to none. */
    static Optional<Company> of(Cluster cluster) {
        Set<Member> all = cluster.getMembers();
        int coordinators =
                (int) all.stream().filter(each -> !each.isLiteMember()).count();
        return all.stream()
                .findFirst()
                .map(oldest -> new Company(coordinators, all.size(), at(oldest), at(cluster.getLocalMember())));
    }

    static String at(Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }

    /** Returns whether the members of this cluster must join the other cluster. */
    boolean yieldsTo(Company other) {
        return !oldest.equals(other.oldest) && BY_RANK.compare(this, other) < 0;
    }

    byte[] encode() {
        return (coordinators + " " + members + " " + oldest + " " + teller).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Decodes a summary, and ignores extra fields that a later release may add. Returns empty for a malformed message.
     */
    static Optional<Company> decode(byte[] message) {
        String[] words = new String(message, StandardCharsets.UTF_8).split(" ", -1);
        return (words.length >= 4 && words[0].matches("[0-9]{1,9}") && words[1].matches("[0-9]{1,9}"))
                ? Optional.of(new Company(Integer.parseInt(words[0]), Integer.parseInt(words[1]), words[2], words[3]))
                : Optional.empty();
    }
}

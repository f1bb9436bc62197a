package io.slotkeeper.bus;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * The members that a coordinator is with, in short. Immutable.
 *
 * @param oldest {@code host:port} of the member that speaks for them
 * @param teller that of the coordinator
 */
record Company(int coordinators, int members, String oldest, String teller) {
    /** As Hazelcast chooses, so that two never go to each other. */
    private static final Comparator<Company> BY_RANK = Comparator.comparingInt(Company::coordinators)
            .thenComparingInt(Company::members)
            .thenComparing(Company::oldest, Comparator.reverseOrder());

    /** Empty while the member is in no cluster. */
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

    /** Whether these are to go over to the others. */
    boolean yieldsTo(Company other) {
        return !oldest.equals(other.oldest) && BY_RANK.compare(this, other) < 0;
    }

    byte[] encode() {
        return (coordinators + " " + members + " " + oldest + " " + teller).getBytes(StandardCharsets.UTF_8);
    }

    /** Passes over words that a later release may add; empty for what it cannot read. */
    static Optional<Company> decode(byte[] message) {
        String[] words = new String(message, StandardCharsets.UTF_8).split(" ", -1);
        return (words.length >= 4 && words[0].matches("[0-9]{1,9}") && words[1].matches("[0-9]{1,9}"))
                ? Optional.of(new Company(Integer.parseInt(words[0]), Integer.parseInt(words[1]), words[2], words[3]))
                : Optional.empty();
    }
}

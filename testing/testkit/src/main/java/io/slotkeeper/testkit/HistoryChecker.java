package io.slotkeeper.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;

/**
 * Reads every acknowledged key back from the current primaries. Run it when the writers have stopped and the cluster is
 * stable. Thread-safe.
 */
public final class HistoryChecker {
    private static final int BATCH = 500;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final List<HostAndPort> nodes;
    private final Login login;

    /**
     * The result of checking the acknowledged writes.
     *
     * @param acknowledged the number of acknowledged writes
     * @param lost the writes whose key is missing or has a different value on the slot's primary
     * @param unreadable the writes whose slot has no running primary, or whose primary refused the read
     * @param disputedSlots the slots that two primaries claim
     */
    public record Report(long acknowledged, List<Ack> lost, List<Ack> unreadable, List<Integer> disputedSlots) {
        /** Returns whether every acknowledged write is present and no slot is disputed. */
        public boolean clean() {
            return lost.isEmpty() && unreadable.isEmpty() && disputedSlots.isEmpty();
        }

        /** Returns one line with the counts and the first lost keys. */
        @Override
        public String toString() {
            return acknowledged + " acknowledged, " + lost.size() + " lost "
                    + lost.stream().limit(5).map(Ack::key).toList() + ", " + unreadable.size() + " unreadable, "
                    + disputedSlots.size() + " disputed slots";
        }
    }

    /** Creates a checker for nodes without a password. Pass all nodes that may be primaries. */
    public HistoryChecker(List<HostAndPort> nodes) {
        this(nodes, Login.NONE);
    }

    /** Creates a checker for nodes with a password. */
    public HistoryChecker(List<HostAndPort> nodes, Optional<String> password) {
        this(nodes, Login.withPassword(password));
    }

    /** Creates a checker that uses this login. */
    public HistoryChecker(List<HostAndPort> nodes, Login login) {
        this.nodes = List.copyOf(nodes);
        this.login = login;
    }

    /** Reads all keys back. Connection errors are passed on, because they mean that the cluster is not stable. */
    public Report check(History history) {
        ClusterView view = ClusterView.read(nodes, login);
        Map<Integer, List<Ack>> bySlot = history.acks().stream().collect(Collectors.groupingBy(Ack::slot));
        List<Ack> lost = new ArrayList<>();
        List<Ack> unreadable = new ArrayList<>();
        bySlot.forEach((slot, acks) -> view.primaryOf(slot)
                .ifPresentOrElse(primary -> read(primary, acks, lost, unreadable), () -> unreadable.addAll(acks)));
        return new Report(history.acks().size(), List.copyOf(lost), List.copyOf(unreadable), view.disputedSlots());
    }

    /** Reads writes back from the primary of a group, which has no slots. They must be in the login's database. */
    public Report checkOn(HostAndPort primary, List<Ack> acks) {
        List<Ack> lost = new ArrayList<>();
        List<Ack> unreadable = new ArrayList<>();
        read(primary, acks, lost, unreadable);
        return new Report(acks.size(), List.copyOf(lost), List.copyOf(unreadable), List.of());
    }

    /** Removes every acknowledged key whose slot has a primary now. */
    public void remove(History history) {
        ClusterView view = ClusterView.read(nodes, login);
        history.acks().stream()
                .collect(Collectors.groupingBy(Ack::slot))
                .forEach((slot, acks) -> view.primaryOf(slot).ifPresent(primary -> remove(primary, acks)));
    }

    private void remove(HostAndPort primary, List<Ack> acks) {
        try (Connection connection = RedisConnections.open(primary, login, TIMEOUT_MILLIS)) {
            for (int from = 0; from < acks.size(); from += BATCH) {
                List<Ack> batch = acks.subList(from, Math.min(acks.size(), from + BATCH));
                batch.forEach(ack -> RedisConnections.send(connection, "DEL", ack.key()));
                connection.getMany(batch.size());
            }
        }
    }

    private void read(HostAndPort primary, List<Ack> acks, List<Ack> lost, List<Ack> unreadable) {
        try (Connection connection = RedisConnections.open(primary, login, TIMEOUT_MILLIS)) {
            for (int from = 0; from < acks.size(); from += BATCH) {
                List<Ack> batch = acks.subList(from, Math.min(acks.size(), from + BATCH));
                batch.forEach(ack -> RedisConnections.send(connection, "GET", ack.key()));
                List<Object> replies = connection.getMany(batch.size());
                for (int i = 0; i < batch.size(); i++) {
                    classify(batch.get(i), replies.get(i), lost, unreadable);
                }
            }
        }
    }

    private static void classify(Ack ack, Object reply, List<Ack> lost, List<Ack> unreadable) {
        if (reply instanceof Exception) {
            unreadable.add(ack);
        } else if (!Objects.equals(RedisConnections.decoded(reply), ack.value())) {
            lost.add(ack);
        }
    }
}

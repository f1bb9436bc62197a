package io.slotkeeper.testkit.check;

import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import redis.clients.jedis.HostAndPort;

/**
 * Checks whether asynchronous replication explains lost writes. It does if a deposed primary acknowledged them, they
 * were its last writes, and its replicas may have lagged at that time. A lost write followed by a surviving one, or a
 * loss without a fault, has another cause.
 */
public final class LossCheck {
    /** The replication lag that is tolerated on a busy machine. */
    private static final Duration LAG = Duration.ofSeconds(1);

    /**
     * A primary that lost its role.
     *
     * @param node the primary
     * @param begin the {@link System#nanoTime()} from which its replicas may have received nothing
     * @param end the last time at which it may have accepted writes; writes sent later must not be lost
     */
    public record Deposed(HostAndPort node, long begin, long end) {
        /** Kills a primary with {@code kill -9}. It goes on acknowledging writes while the signal is being sent. */
        public static Deposed kill(RedisServer primary) {
            long beforeSignal = primary.kill9();
            return new Deposed(primary.address(), beforeSignal, System.nanoTime());
        }
    }

    private LossCheck() {}

    /** Returns the lost writes that none of these deposed primaries explains. */
    public static Set<Ack> unexplained(History history, HistoryChecker.Report report, List<Deposed> deposed) {
        Set<Ack> lost = Set.copyOf(report.lost());
        Set<Ack> unexplained = new HashSet<>(lost);
        int[] writers = history.acks().stream().mapToInt(Ack::writer).distinct().toArray();
        for (Deposed each : deposed) {
            for (int writer : writers) {
                unexplained.removeAll(lostSuffix(history, writer, each, lost));
            }
        }
        return unexplained;
    }

    /** Returns the unbroken run of lost writes at the end of one writer's writes to the node. */
    private static Set<Ack> lostSuffix(History history, int writer, Deposed deposed, Set<Ack> lost) {
        Set<Ack> end = new HashSet<>();
        List<Ack> before = history.acks().stream()
                .filter(ack -> ack.writer() == writer
                        && ack.node().equals(deposed.node())
                        && ack.times().sent() - deposed.end() < 0)
                .toList();
        for (int i = before.size() - 1; i >= 0 && lost.contains(before.get(i)); i--) {
            if (before.get(i).times().acked() - deposed.begin() > -LAG.toNanos()) {
                end.add(before.get(i));
            }
        }
        return end;
    }
}

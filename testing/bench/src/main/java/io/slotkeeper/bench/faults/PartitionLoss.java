package io.slotkeeper.bench.faults;

import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * What one partition cost a client that ran on the primary's host and wrote only to that primary. The partition ends as
 * soon as the successor has accepted a write, so a primary that is never fenced would lose more in a longer one.
 *
 * @param lost the number of acknowledged writes that the new primary does not have
 * @param splitBrain the number of writes that the old primary accepted after its successor's first write
 */
record PartitionLoss(long lost, long splitBrain) {
    /**
     * Reads the client's writes back.
     *
     * @param successorWroteAt the {@link System#nanoTime()} at which the successor acknowledged its first write
     */
    static PartitionLoss of(History client, long successorWroteAt, HostAndPort newPrimary) {
        List<Ack> acks = client.acks();
        HistoryChecker.Report report = new HistoryChecker(List.of(newPrimary)).checkOn(newPrimary, acks);
        long late = acks.stream()
                .filter(ack -> ack.times().sent() - successorWroteAt > 0)
                .count();
        return new PartitionLoss(
                (long) report.lost().size() + report.unreadable().size(), late);
    }
}

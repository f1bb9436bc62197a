package io.slotkeeper.simulation.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 acknowledges writes 1 to 4 at times 10 to 40. At time 100, node 2 serves with only write 1. */
class LossReportTest {
    private final WriteLedger ledger = new WriteLedger();
    private Rollback rollback;

    @BeforeEach
    void loseThreeWrites() {
        FakeNode former = new FakeNode(FakeNode.id(1), 1);
        Write first = new Write(null);
        Write write = first;
        for (int i = 1; i <= 4; i++) {
            ledger.acknowledge("s1", former, write, 10L * i);
            write = new Write(write);
        }
        rollback = ledger.acknowledge("s1", new FakeNode(FakeNode.id(2), 2), new Write(first), 100)
                .orElseThrow();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "during the outage,         s1,  50, 3, true",
        "later and about the node,  s1, 200, 2, true",
        "later and about another,   s1, 200, 3, false",
        "before the last write,     s1,  35, 2, false",
        "for another shard,         s2,  50, 2, false",
    })
    void reportCountsForItsShardAndTime(String description, String shard, long nanos, int node, boolean counts) {
        LossReport report = new LossReport(shard, nanos, Set.of(FakeNode.id(node)), LossReport.UNKNOWN, nanos);

        assertThat(report.isAbout(rollback)).isEqualTo(counts);
    }

    @ParameterizedTest(name = "{0} bytes as of {1} leave {2} writes uncovered")
    @CsvSource({"-1, 45, 0", "0, 15, 0", "0, 35, 2", "10, 35, 1", "20, 35, 0", "0, 45, 3"})
    void estimateLimitsOnlyWritesBeforeItsHeartbeat(long bytes, long heartbeatNanos, int uncovered) {
        LossReport report = new LossReport("s1", 50, Set.of(), bytes, heartbeatNanos);

        assertThat(report.uncovered(rollback.dropped(), ledger)).hasSize(uncovered);
    }
}

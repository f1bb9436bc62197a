package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.HistoryEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts new groups of five coordinators whose leaders repeatedly step down and depose each other. Meanwhile, records
 * are proposed to every coordinator that considers itself the leader.
 */
@EnabledIfSystemProperty(
        named = "slotkeeper.storm.rounds",
        matches = "[0-9]+",
        disabledReason = "a storm runs for -Dslotkeeper.storm.rounds")
class ElectionStormIT {
    private static final ConsensusTuning SHORT_TIMEOUT = LogGroup.withElectionTimeout(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /** The number of records per round. All of them fit into the history. */
    private static final int RECORDS = 150;

    @Test
    void allMembersConvergeAndKeepEveryAcknowledgedRecord(@TempDir Path directory) {
        for (int round = 0; round < Integer.getInteger("slotkeeper.storm.rounds"); round++) {
            try (LogGroup group = new LogGroup(directory.resolve("round" + round), 5, SHORT_TIMEOUT).startAll()) {
                Set<String> acknowledged = propose(group);

                RatisConsensusLog first = group.running.get("c1");
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .untilAsserted(() -> group.running.forEach((id, log) -> {
                            assertThat(log.failed()).as(id).isNotDone();
                            assertThat(log.state().history())
                                    .as(id)
                                    .isEqualTo(first.state().history())
                                    .map(HistoryEntry::text)
                                    .containsAll(acknowledged);
                        }));
                assertThat(acknowledged).isNotEmpty();
                System.out.printf("%d records acknowledged in %d terms%n", acknowledged.size(), first.term());
            }
        }
    }

    private static Set<String> propose(LogGroup group) {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        AtomicInteger proposed = new AtomicInteger();
        Awaitility.await().pollInterval(Duration.ofMillis(20)).atMost(TIMEOUT).until(() -> {
            group.running.values().stream().filter(ConsensusLog::isLeader).forEach(leader -> {
                int number = proposed.incrementAndGet();
                CompletionStage<Void> _ = leader.propose(LogGroup.sampleRecord(number))
                        .thenRun(() ->
                                acknowledged.add(LogGroup.sampleRecord(number).text()));
                if (number % 10 == 1) {
                    leader.stepDown();
                }
            });
            return proposed.get() >= RECORDS;
        });
        return acknowledged;
    }
}

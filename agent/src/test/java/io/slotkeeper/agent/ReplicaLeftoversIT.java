package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests leftover keys on the source's replica. A source that learns of a new slot owner by gossip deletes its keys, but
 * before Redis 7.2 its replica keeps them.
 */
class ReplicaLeftoversIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-102");
    private static final String KEPT_KEY = "{" + HashTags.forSlot(103) + "}";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    /**
     * A node that is out of memory cannot delete the leftover keys, and must not block the migration for that reason.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void leftoverKeysOnTheReplicaAreDeletedAsSoonAsPossible(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(binary);
                RedisProbe source = new RedisProbe(harness.redis.server(0).address());
                RedisProbe replica = new RedisProbe(harness.redis.server(2).address())) {
            source.command("SET", KEPT_KEY, "kept");
            SLOTS.stream()
                    .forEach(slot -> source.command(
                            "EVAL",
                            "for i = 1, 300 do redis.call('SET', KEYS[1] .. i, i) end",
                            "1",
                            "{" + HashTags.forSlot(slot) + "}"));
            Awaitility.await().atMost(TIMEOUT).until(() -> replica.dbSize() == 901);
            Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> {
                harness.expectDone(
                        1, new AgentCommand.BumpEpoch(harness.state(0).configEpoch()));
                harness.expectDone(1, new SlotCommand.TakeSlots(SLOTS));
                assertThat(source.dbSize()).isOne();
            });

            String fullSyncs = source.info("sync_full");
            source.command("CONFIG", "SET", "maxmemory", "1");
            purge(harness);
            source.command("CONFIG", "SET", "maxmemory", "0");
            // The purge skips a replica that a busy machine delays for half a second.
            for (int i = 0; i < 3 && replica.dbSize() > 1; i++) {
                purge(harness);
            }

            assertThat(replica.command("KEYS", "*")).isEqualTo(List.of(KEPT_KEY));
            assertThat(source.dbSize()).isOne();
            assertThat(source.info("sync_full")).isEqualTo(fullSyncs);
            harness.awaitState(0, state -> state.anomalies().openSlots().isEmpty());
        }
    }

    private static void purge(AgentHarness harness) {
        SlotCommand purge = new SlotCommand.PurgeSlots(SLOTS, harness.id(1), 250);
        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                MoveStats.of(harness.expectDone(0, purge).stats())
                                        .remaining())
                        .isZero());
    }
}

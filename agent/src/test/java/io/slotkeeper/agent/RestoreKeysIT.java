package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests restoring keys after a cutover. The new owner may have lost keys, and the former owner's leftover keys replace
 * them.
 */
class RestoreKeysIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-139");
    private static final List<String> SCATTERED = IntStream.range(0, 30_000)
            .mapToObj(i -> "key" + i)
            .filter(key -> SLOTS.contains(KeySlot.of(key.getBytes(StandardCharsets.US_ASCII))))
            .toList();

    /** One slot holds more keys than the agent processes in one batch. */
    private static final List<String> KEYS = Stream.concat(
                    SCATTERED.stream(), IntStream.range(0, 600).mapToObj(i -> "{" + SCATTERED.get(3) + "}" + i))
            .toList();

    /**
     * A restore processes at least one batch even without a time budget, so the number of commands does not depend on
     * the machine.
     */
    private static final long NO_TIME = 0;

    private static final int MAX_COMMANDS = 200;

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    /** A position that is not in the replication history of the owner's data. */
    private static final Optional<ReplicationPosition> LOST = Optional.of(new ReplicationPosition(1, 1));

    @BeforeAll
    static void requireLeftoverKeys() {
        assumeFalse(RedisBinary.find().isValkey(), "Valkey deletes the source's keys at the cutover");
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void theOwnerGetsMissingKeysAndKeepsExistingOnes(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            copyAndCutOver(harness, source);
            assertThat(target.command("FLUSHALL")).isEqualTo("OK");
            assertThat(target.command("SET", KEYS.get(0), "new")).isEqualTo("OK");

            repeat(harness, restore(harness, SLOTS, LOST));
            harness.expectDone(0, new SlotCommand.PurgeSlots(SLOTS, harness.id(1), NO_TIME));
            assertThat(source.command("DBSIZE"))
                    .as("after a purge without a time budget")
                    .isEqualTo((long) KEYS.size());
            repeat(harness, new SlotCommand.PurgeSlots(SLOTS, harness.id(1), 10_000));

            assertThat(target.command("DBSIZE")).isEqualTo((long) KEYS.size());
            assertThat(source.command("DBSIZE")).isEqualTo(0L);
            assertThat(target.command("GET", KEYS.get(0))).isEqualTo("new");
            assertThat(target.command("GET", KEYS.get(1))).isEqualTo("old");
            assertThat((Long) target.command("PTTL", KEYS.get(2))).isPositive();
            harness.awaitState(0, state -> state.anomalies().openSlots().isEmpty());
        }
    }

    /**
     * A new leader does not know the position at which the copy ended, and relies on the agent that made the copy. The
     * agent of a new source gets the position from the leader.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keysThatClientsHaveDeletedStayDeleted(boolean positionGiven) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            Optional<ReplicationPosition> reached = copyAndCutOver(harness, source);
            assertThat(reached).isPresent();
            assertThat(target.command("DEL", KEYS.get(0))).isEqualTo(1L);

            repeat(
                    harness,
                    new SlotCommand.RestoreKeys(
                            SLOTS, harness.endpoint(1), 20, positionGiven ? reached : Optional.empty()));

            assertThat(target.get(KEYS.get(0))).isEmpty();
            assertThat(target.get(KEYS.get(1))).contains("old");
        }
    }

    /**
     * A node that is forced to give up slots deletes their keys, and its replication history does not reflect that.
     * Keys that have been restored since do not prove that the rest is present, neither for a new leader nor when the
     * agent restarts the restore.
     */
    @Test
    void anOwnerWithoutAnyKeyGetsThemAll() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            AgentCommand first = restore(harness, SLOTS, copyAndCutOver(harness, source));
            assertThat(target.command("FLUSHALL")).isEqualTo("OK");
            restoreSome(harness, first, target);

            assertThat(isComplete(harness.expectDone(0, restore(harness, SLOTS, Optional.empty()))))
                    .isFalse();
            breakConnections(harness, first, target);
            repeat(harness, first);

            assertThat(target.command("DBSIZE")).isEqualTo((long) KEYS.size());
        }
    }

    /** An owner also refuses the count while it runs a long script. */
    @Test
    void anOwnerThatRefusesToCountIsNotMistakenForEmpty() {
        RedisBinary binary = RedisBinary.find();
        assumeTrue(binary.major() >= 7, "needs Redis 7 or later, to deny a subcommand");
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            AgentCommand command = restore(harness, SLOTS, copyAndCutOver(harness, source));
            target.command("DEL", KEYS.get(0));
            target.command("ACL", "SETUSER", "default", "-cluster|countkeysinslot");
            harness.execute(0, command);
            target.command("ACL", "SETUSER", "default", "+@all");

            repeat(harness, command);

            assertThat(target.get(KEYS.get(0))).isEmpty();
        }
    }

    /** Simulates a restart from an older file. */
    @Test
    void anOwnerThatLosesKeysAgainGetsThemAgain() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            copyAndCutOver(harness, source);
            AgentCommand command = restore(harness, SLOTS, LOST);
            assertThat(target.command("FLUSHALL")).isEqualTo("OK");
            restoreSome(harness, command, target);

            assertThat(target.command("FLUSHALL")).isEqualTo("OK");
            breakConnections(harness, command, target);
            repeat(harness, command);

            assertThat(target.command("DBSIZE")).isEqualTo((long) KEYS.size());
        }
    }

    @Test
    void twoSlotBatchesAreRestoredAlternately() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            Optional<ReplicationPosition> reached = copyAndCutOver(harness, source);
            assertThat(target.command("FLUSHALL")).isEqualTo("OK");
            List<AgentCommand> open = new ArrayList<>(List.of(
                    restore(harness, SlotSet.parse("100-119"), reached),
                    restore(harness, SlotSet.parse("120-139"), reached)));

            for (int i = 0; i < MAX_COMMANDS; i++) {
                open.removeIf(command -> isComplete(harness.expectDone(0, command)));
            }

            assertThat(open).isEmpty();
            assertThat(target.command("DBSIZE")).isEqualTo((long) KEYS.size());
        }
    }

    private static void restoreSome(AgentHarness harness, AgentCommand command, RedisProbe target) {
        for (int i = 0; i < MAX_COMMANDS && target.command("DBSIZE").equals(0L); i++) {
            harness.expectDone(0, command);
        }
        assertThat((Long) target.command("DBSIZE")).isBetween(1L, KEYS.size() - 1L);
    }

    /** Kills the connections to the owner, and repeats the command until it fails because of that. */
    private static void breakConnections(AgentHarness harness, AgentCommand command, RedisProbe target) {
        target.command("CLIENT", "KILL", "TYPE", "normal");
        assertThat(IntStream.range(0, MAX_COMMANDS)
                        .anyMatch(i -> harness.execute(0, command).result() != CommandReply.Result.DONE))
                .isTrue();
    }

    private static AgentCommand restore(AgentHarness harness, SlotSet slots, Optional<ReplicationPosition> copied) {
        return new SlotCommand.RestoreKeys(slots, harness.endpoint(1), NO_TIME, copied);
    }

    private static boolean isComplete(CommandReply reply) {
        return MoveStats.of(reply.stats()).remaining() == 0;
    }

    /**
     * Copies all keys and cuts the slots over; the source keeps its leftover keys. Returns the target's replication
     * position at the end of the copy.
     */
    private static Optional<ReplicationPosition> copyAndCutOver(AgentHarness harness, RedisProbe source) {
        KEYS.forEach(key -> source.command("SET", key, "old"));
        source.command("PEXPIRE", KEYS.get(2), "100000000");
        CopyCommands copy = CopyCommands.of(SLOTS);
        copy.prepare(harness);
        copy.catchUp(harness);
        CommandReply finished = copy.complete(harness, CopyStep.FINISH);
        harness.expectDone(0, new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), false));
        return ReplicationPosition.of(finished.stats());
    }

    private static CommandReply repeat(AgentHarness harness, AgentCommand command) {
        return IntStream.range(0, MAX_COMMANDS)
                .mapToObj(i -> harness.expectDone(0, command))
                .filter(RestoreKeysIT::isComplete)
                .findFirst()
                .orElseThrow(() -> new AssertionError(command.toString()));
    }
}

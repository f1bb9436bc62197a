package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests moving keys from node 0 with {@code MIGRATE}. */
class MoveKeysIT {
    private static final SlotSet SLOTS = SlotSet.parse("0-40");
    private static final int MAX_COMMANDS = 200;

    private final AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
    private final RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
    private final RedisProbe target = new RedisProbe(harness.redis.addresses().get(1));

    @AfterEach
    void tearDown() {
        source.close();
        target.close();
        harness.close();
    }

    @Test
    void allKeysArriveAlthoughTheKeyListsAreTruncated() {
        source.command("SET", key(0, 0, 1), "a short name first");
        for (int i = 0; i < 300; i++) {
            source.command("SET", key(1 + i % 3, i, 10_000), "v");
        }
        source.command("SET", key(40, 0, 1_100_000), "longer than a whole list");

        moveAll(openSlots());

        assertThat(source.dbSize()).isZero();
        assertThat(target.dbSize()).isEqualTo(302);
    }

    /** The leader has measured only the first keys of the slot. */
    @Test
    void anUnexpectedBigKeyIsSentAloneWithALongerTimeout() {
        for (int i = 0; i < 20; i++) {
            source.command("SET", key(1, i, 0), i == 10 ? "v".repeat(3_000_000) : "v");
        }
        source.command("ACL", "SETUSER", "default", "-eval");

        moveAll(openSlots());

        assertThat(target.dbSize()).isEqualTo(20);
        assertSentAloneWithLongerTimeout(key(1, 10, 0));
    }

    /** Otherwise every retry would get the timeout of a small key. */
    @Test
    void aKeyThatLooksSmallIsMeasuredExactlyAfterATimeout() {
        String key = key(1, 0, 0);
        for (int i = 0; i < 20; i++) {
            source.command("RPUSH", key, "v".repeat(i == 19 ? 3_000_000 : 10_000));
        }
        assumeTrue(
                (Long) source.command("MEMORY", "USAGE", key) < 1_000_000,
                "this server measures the size of lists exactly, as Redis 8.8 does");
        AgentCommand move = openSlots();
        target.command("CLIENT", "PAUSE", "60000", "WRITE");
        assertThat(harness.execute(0, move).text()).contains("IOERR");
        target.command("CLIENT", "UNPAUSE");

        moveAll(move);

        assertThat(target.dbSize()).isEqualTo(1);
        assertSentAloneWithLongerTimeout(key);
    }

    /**
     * The target has received the key, but the source times out. A client deletes the key as soon as the source accepts
     * the write.
     */
    @Test
    void aKeyThatIsDeletedAfterAFailedAttemptStaysDeleted() throws IOException {
        String key = key(1, 0, 0);
        source.command("SET", key, "old");
        source.command("SET", key(1, 1, 0), "kept");
        openSlots();
        try (LostRepliesProxy proxy = new LostRepliesProxy(gatePort())) {
            AgentCommand move = moveThrough(proxy.port());
            CompletableFuture<CommandReply> attempt = CompletableFuture.supplyAsync(() -> harness.execute(0, move));
            Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> target.dbSize() == 2 || attempt.isDone());
            assertThat(source.command("DEL", key)).isEqualTo(1L);
            assertThat(attempt.join().text()).contains("IOERR");
            assertThat(atTarget("GET", key)).isNull();
            moveAll(move);
        }
        assertThat(atTarget("GET", key)).isNull();
        assertThat(atTarget("GET", key(1, 1, 0))).isEqualTo("kept");
    }

    /** A {@code REPLACE} that timed out could overwrite what clients write on the target later. */
    @Test
    void aRetrySendsTheNewestValueWithoutReplace() throws IOException {
        String key = key(1, 0, 0);
        source.command("SET", key, "old");
        openSlots();
        try (LostRepliesProxy proxy = new LostRepliesProxy(gatePort())) {
            assertThat(harness.execute(0, moveThrough(proxy.port())).text()).contains("IOERR");
            source.command("SET", key, "new");
            moveAll(moveThrough(proxy.port()));
        }
        assertThat(atTarget("GET", key)).isEqualTo("new");
        assertThat(source.command("SLOWLOG", "GET", "10000").toString()).doesNotContain("REPLACE, KEYS");
    }

    /** As after a restart of the source's agent, only the gate knows where the target's copy came from. */
    @Test
    void aStaleCopyIsDeletedAndOneOfUnknownOriginIsNot() {
        String stale = key(1, 0, 0);
        String unknown = key(2, 0, 0);
        source.command("SET", stale, "old");
        source.command("SET", unknown, "of the source");
        openSlots();
        source.command("MIGRATE", "127.0.0.1", Integer.toString(gatePort()), stale, "0", "5000", "COPY");
        source.command("SET", stale, "new");
        atTarget("SET", unknown, "of the target");

        AgentCommand move = moveThrough(gatePort());
        Awaitility.await().until(() -> harness.execute(0, move).text().startsWith("BUSY_KEY: "));
        assertThat(atTarget("GET", unknown)).isEqualTo("of the target");
        atTarget("DEL", unknown);
        moveAll(move);
        assertThat(atTarget("GET", stale)).isEqualTo("new");
    }

    @Test
    void writesAreNotPausedWhileBatchesSucceedAndADeniedMigrateIsNamed() {
        source.command("SET", key(1, 0, 0), "v");
        AgentCommand move = openSlots();
        source.command("ACL", "SETUSER", "default", "-migrate");
        assertThat(harness.execute(0, move).text()).startsWith("SOURCE_REFUSES: ");
        source.command("ACL", "SETUSER", "default", "+migrate");
        source.command("SLOWLOG", "RESET");
        if (harness.execute(0, move).text().isEmpty()) {
            assertThat(source.command("SLOWLOG", "GET", "10000").toString()).doesNotContain("PAUSE");
        }
        moveAll(move);
    }

    private int gatePort() {
        return harness.lastReport(1).guardStatus().importPort();
    }

    private AgentCommand moveThrough(int port) {
        return moveTo(new Endpoint(harness.id(1), "127.0.0.1", port, 0));
    }

    private Object atTarget(String... command) {
        target.command("ASKING");
        return target.command(command);
    }

    private void assertSentAloneWithLongerTimeout(String key) {
        assertThat(source.command("SLOWLOG", "GET", "10000").toString())
                .containsPattern(", 0, 2[0-9]{3}, KEYS, " + Pattern.quote(key + "]"));
    }

    private static String key(int slot, int number, int length) {
        return "{" + HashTags.forSlot(slot) + "}" + number + "n".repeat(length);
    }

    /** Sets the slots to IMPORTING and MIGRATING, and returns the command that moves their keys. */
    private AgentCommand openSlots() {
        setSlotState(1, SlotStateChange.Kind.IMPORTING);
        setSlotState(0, SlotStateChange.Kind.MIGRATING);
        source.command("CONFIG", "SET", "slowlog-max-len", "10000");
        source.command("CONFIG", "SET", "slowlog-log-slower-than", "0");
        return moveTo(harness.endpoint(1));
    }

    private static AgentCommand moveTo(Endpoint target) {
        return new SlotCommand.MoveKeys(SLOTS, target, new MoveLimits(0, 500, 20, 0));
    }

    /**
     * Repeats the command until the source is empty. A command fails if a busy target does not accept a batch in time.
     */
    private void moveAll(AgentCommand command) {
        for (int attempts = 0; source.dbSize() > 0; attempts++) {
            CommandReply reply = harness.execute(0, command);
            assertThat(attempts)
                    .as("commands sent; the last reply was: %s", reply.text())
                    .isLessThan(MAX_COMMANDS);
        }
    }

    private void setSlotState(int node, SlotStateChange.Kind kind) {
        harness.expectDone(
                node, new SlotCommand.SetSlots(List.of(new SlotStateChange(kind, SLOTS, harness.id(1 - node)))));
    }
}

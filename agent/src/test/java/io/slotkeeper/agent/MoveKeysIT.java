package io.slotkeeper.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.testkit.HashTags;
import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys leave node 0 by {@code MIGRATE}. */
@Tag("quick")
class MoveKeysIT {
    private static final SlotSet SLOTS = SlotSet.parse("0-40");
    private static final int MOST_ORDERS = 200;

    private final AgentHarness harness = LooseEndsIT.formed(RedisBinary.find());
    private final RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
    private final RedisProbe target = new RedisProbe(harness.redis.addresses().get(1));

    @AfterEach
    void end() {
        source.close();
        target.close();
        harness.close();
    }

    @Test
    void allArriveThoughTheirListsAreCut() {
        source.command("SET", key(0, 0, 1), "a short name first");
        for (int i = 0; i < 300; i++) {
            source.command("SET", key(1 + i % 3, i, 10_000), "v");
        }
        source.command("SET", key(40, 0, 1_100_000), "longer than a whole list");

        moveAll(openSlots());

        assertThat(source.dbSize()).isZero();
        assertThat(target.dbSize()).isEqualTo(302);
    }

    /** The leader has had only the first keys of the slot weighed. */
    @Test
    void aBigKeyThatNobodyExpectsGoesAloneWithMoreTime() {
        for (int i = 0; i < 20; i++) {
            source.command("SET", key(1, i, 0), i == 10 ? "v".repeat(3_000_000) : "v");
        }
        source.command("ACL", "SETUSER", "default", "-eval");

        moveAll(openSlots());

        assertThat(target.dbSize()).isEqualTo(20);
        assertWentAloneWithMoreTime(key(1, 10, 0));
    }

    /** Else it would get the time of a small key again and again. */
    @Test
    void aKeyThatLooksSmallIsWeighedCloselyWhenItHasNotArrivedInTime() {
        String key = key(1, 0, 0);
        for (int i = 0; i < 20; i++) {
            source.command("RPUSH", key, "v".repeat(i == 19 ? 3_000_000 : 10_000));
        }
        assumeTrue(
                (Long) source.command("MEMORY", "USAGE", key) < 1_000_000,
                "this server weighs lists exactly, as Redis 8.8 does");
        Order move = openSlots();
        target.command("CLIENT", "PAUSE", "60000", "WRITE");
        assertThat(harness.order(0, move).text()).contains("IOERR");
        target.command("CLIENT", "UNPAUSE");

        moveAll(move);

        assertThat(target.dbSize()).isEqualTo(1);
        assertWentAloneWithMoreTime(key);
    }

    /** The target's agent stands still for two attempts, and then reads them one after the other. */
    @Test
    void attemptsThatWereGivenUpReplaceNothingThatClientsHaveWrittenSince() throws IOException {
        String key = key(1, 0, 0);
        source.command("SET", key, "old");
        openSlots();
        List<byte[]> late = List.of(unansweredAttempt(), unansweredAttempt());
        source.command("DEL", key);
        atTarget("SET", key, "new");

        for (byte[] attempt : late) {
            deliver(attempt);
        }

        assertThat(atTarget("GET", key)).isEqualTo("new");
    }

    @Test
    void theCopyOfAnAttemptThatWasGivenUpIsReplacedWhileTheSourceHasTheKey() throws IOException {
        String key = key(1, 0, 0);
        source.command("SET", key, "old");
        Order move = openSlots();
        deliver(unansweredAttempt());
        assertThat(atTarget("GET", key)).isEqualTo("old");
        source.command("SET", key, "new");

        moveAll(move);

        assertThat(atTarget("GET", key)).isEqualTo("new");
    }

    /** What the source writes to a gate that does not answer. */
    private byte[] unansweredAttempt() throws IOException {
        try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint gate = new Endpoint(harness.id(1), mute.getInetAddress().getHostAddress(), mute.getLocalPort(), 0);
            assertThat(harness.order(0, moveTo(gate)).text()).contains("IOERR");
            try (Socket givenUp = mute.accept()) {
                return givenUp.getInputStream().readAllBytes();
            }
        }
    }

    private void deliver(byte[] attempt) throws IOException {
        try (Socket gate = new Socket(
                InetAddress.getLoopbackAddress(), harness.last(1).guarding().importPort())) {
            gate.setSoTimeout(30_000);
            gate.getOutputStream().write(attempt);
            BufferedReader answers = new BufferedReader(new InputStreamReader(gate.getInputStream(), US_ASCII));
            assertThat(answers.readLine()).as("SELECT").isEqualTo("+OK");
            assertThat(answers.readLine()).as("RESTORE").isNotNull();
        }
    }

    private Object atTarget(String... command) {
        target.command("ASKING");
        return target.command(command);
    }

    private void assertWentAloneWithMoreTime(String key) {
        assertThat(source.command("SLOWLOG", "GET", "10000").toString())
                .containsPattern(", 0, 2[0-9]{3}, (REPLACE, )?KEYS, " + Pattern.quote(key + "]"));
    }

    private static String key(int slot, int number, int length) {
        return "{" + HashTags.forSlot(slot) + "}" + number + "n".repeat(length);
    }

    /** Returns the order that moves their keys. */
    private Order openSlots() {
        mark(1, SlotMark.Kind.IMPORTING);
        mark(0, SlotMark.Kind.MIGRATING);
        source.command("CONFIG", "SET", "slowlog-max-len", "10000");
        source.command("CONFIG", "SET", "slowlog-log-slower-than", "0");
        return moveTo(harness.endpoint(1));
    }

    private static Order moveTo(Endpoint target) {
        return new SlotOrder.MoveKeys(SLOTS, target, new MoveLimits(0, 500, 20, 0));
    }

    /** A batch that a busy target does not take in time fails its order. */
    private void moveAll(Order order) {
        for (int orders = 0; source.dbSize() > 0; orders++) {
            CommandReply reply = harness.order(0, order);
            assertThat(orders).as("orders; the last said: %s", reply.text()).isLessThan(MOST_ORDERS);
        }
    }

    private void mark(int node, SlotMark.Kind kind) {
        harness.done(node, new SlotOrder.SetSlots(List.of(new SlotMark(kind, SLOTS, harness.id(1 - node)))));
    }
}

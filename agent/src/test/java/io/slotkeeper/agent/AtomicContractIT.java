package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Tests how an agent uses the atomic slot migration of Valkey 9, without needing that server. A proxy in front of a
 * real server answers the migration commands as Valkey 9.1 does.
 *
 * <p>{@link AtomicSlotsIT} tests against Valkey 9 itself, and {@link ImportContractIT} covers the command of Redis 8.4.
 */
@Tag("quick")
class AtomicContractIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-102,400");

    private final AgentHarness harness = new AgentHarness(RedisBinary.find(), 2, UnaryOperator.identity());
    private final RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
    private final RedisProbe target = new RedisProbe(harness.redis.addresses().get(1));
    private final ScriptedProxy proxy =
            new ScriptedProxy(harness.redis.addresses().get(0), this::answer);
    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile Optional<String> refusal = Optional.empty();
    /** The state and the message of each migration that the server lists. */
    private volatile List<List<String>> migrations = List.of();

    private NodeId sourceId;
    private NodeId targetId;

    private Optional<Object> answer(List<String> words) {
        // Command names are case-insensitive.
        String command = words.get(0).toUpperCase(Locale.ROOT) + " " + String.join(" ", words.subList(1, words.size()));
        if (command.equals("COMMAND INFO cluster|migrateslots cluster|migration")) {
            return Optional.of(Arrays.asList(List.of("cluster|migrateslots", -4), null));
        }
        if (command.startsWith("CLUSTER MIGRATESLOTS")) {
            received.add(command);
            return Optional.of(refusal.<Object>map(JedisDataException::new).orElse("OK"));
        }
        if (command.equals("CLUSTER GETSLOTMIGRATIONS")) {
            return Optional.of(migrations.stream().map(AtomicContractIT::entry).toList());
        }
        if (command.equals("CLIENT LIST")) {
            return Optional.of("""
                    id=7 addr=127.0.0.1:1 name= flags=N cmd=client|list user=default
                    id=8 addr=127.0.0.1:2 name= flags=E cmd=cluster|syncslots user=(superuser)
                    """);
        }
        if (command.startsWith("CLIENT KILL")) {
            received.add(command);
            migrations = List.of(List.of("failed", "Connection lost to target"));
            return Optional.of(1);
        }
        return Optional.empty();
    }

    private static List<Object> entry(List<String> migration) {
        return List.of(
                "name",
                "5d4f",
                "operation",
                "EXPORT",
                "slot_ranges",
                "100-102 400-400",
                "state",
                migration.get(0),
                "message",
                migration.get(1),
                "cow_size",
                0);
    }

    @BeforeEach
    void setUp() {
        List<String> all = new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"));
        IntStream.range(0, SlotSet.all().size()).mapToObj(Integer::toString).forEach(all::add);
        source.command(all.toArray(String[]::new));
        source.command(
                "CLUSTER", "MEET", "127.0.0.1", "" + harness.redis.server(1).port());
        sourceId = new NodeId((String) source.command("CLUSTER", "MYID"));
        targetId = new NodeId((String) target.command("CLUSTER", "MYID"));
        harness.startAgent(AgentOptions.of("a0", RedisAddress.parse("127.0.0.1:" + proxy.port())));
        harness.awaitState(0, state -> state.knownNodes() == 2 && state.clusterOk());
    }

    @AfterEach
    void tearDown() {
        source.close();
        target.close();
        proxy.close();
        harness.close();
    }

    private CommandReply migrate() {
        Endpoint to =
                new Endpoint(targetId, "127.0.0.1", harness.redis.server(1).port(), 0);
        return harness.execute(0, new SlotCommand.MigrateSlots(SLOTS, to, 50));
    }

    @Test
    void aMigrationIsStartedOnceAndAwaited() {
        assertThat(harness.expectDone(0, new SlotCommand.CountKeys(SLOTS)).stats())
                .containsEntry(SlotCommand.CountKeys.ATOMIC, 1L);
        migrations = List.of(List.of("success", ""));
        CommandReply failed = migrate();
        assertThat(failed.result())
                .as("an earlier migration of the same slots does not count as success")
                .isEqualTo(Result.FAILED);
        assertThat(received).containsExactly("CLUSTER MIGRATESLOTS SLOTSRANGE 100 102 400 400 NODE " + targetId.hex());

        migrations = List.of(List.of("snapshotting", ""), List.of("success", ""));
        assertThat(MoveStats.of(migrate().stats()).remaining()).isEqualTo(1);
        assertThat(received).as("the migration was already running").hasSize(1);

        SLOTS.stream().forEach(slot -> {
            target.command("CLUSTER", "SETSLOT", "" + slot, "NODE", targetId.hex());
            source.command("CLUSTER", "SETSLOT", "" + slot, "NODE", targetId.hex());
        });
        migrations = List.of(List.of("success", ""));
        CommandReply done = migrate();
        assertThat(done.result()).isEqualTo(Result.DONE);
        assertThat(MoveStats.of(done.stats()).remaining()).isZero();
        assertThat(received).hasSize(1);
    }

    @Test
    void serverErrorsArePassedOn() {
        refusal = Optional.of("ERR I am already migrating slot 100.");
        assertThat(migrate().text())
                .contains("the source refused the server-side slot migration", "already migrating slot 100");
        refusal = Optional.empty();
        migrations = List.of(List.of("failed", "Received error during handshake to target"));
        assertThat(migrate().text()).contains("but the target does not own the slots: Received error during handshake");
    }

    @Test
    void aMigrationIsCancelledByKillingItsConnection() {
        migrations = List.of(List.of("replicating", ""));
        CommandReply settled = harness.expectDone(0, new SlotCommand.SettleSlots(SLOTS, sourceId, targetId, false));
        assertThat(settled.stats()).containsEntry(SlotCommand.SettleSlots.TAKEN, 0L);
        assertThat(received).containsExactly("CLIENT KILL ID 8");
    }
}

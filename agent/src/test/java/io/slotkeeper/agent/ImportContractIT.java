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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Tests how agents use the atomic slot migration of Redis 8.4, without needing that server. Proxies in front of real
 * servers answer {@code CLUSTER MIGRATION} according to the Redis source ({@code cluster_asm.c}) and documentation.
 */
@Tag("quick")
class ImportContractIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-102,400");
    private static final String ID = "24cf41718b20f7f05901743dffc40bc9b15db339";
    private static final String CANCEL = "CLUSTER MIGRATION CANCEL ID " + ID;

    private final AgentHarness harness = new AgentHarness(RedisBinary.find(), 2, UnaryOperator.identity());
    private final Server source = new Server(harness.redis.addresses().get(0), "migrate");
    private final Server target = new Server(harness.redis.addresses().get(1), "import");

    private NodeId sourceId;
    private NodeId targetId;

    /** A simulated Redis 8.4 server with at most one migration task. */
    private static final class Server implements AutoCloseable {
        final RedisProbe real;
        final ScriptedProxy proxy;
        final List<String> received = new CopyOnWriteArrayList<>();
        volatile String operation;
        /** The task's state and last error. */
        volatile Optional<List<String>> task = Optional.empty();

        volatile Optional<String> refusal = Optional.empty();

        Server(HostAndPort address, String operation) {
            this.operation = operation;
            this.real = new RedisProbe(address);
            this.proxy = new ScriptedProxy(address, this::answer);
        }

        private Optional<Object> answer(List<String> words) {
            String command =
                    words.get(0).toUpperCase(Locale.ROOT) + " " + String.join(" ", words.subList(1, words.size()));
            if (command.equals("COMMAND INFO cluster|migrateslots cluster|migration")) {
                return Optional.of(Arrays.asList(null, List.of("cluster|migration", -4)));
            }
            if (command.equals("CLUSTER MIGRATION STATUS ALL")) {
                return Optional.of(task.stream().map(this::entry).toList());
            }
            if (command.startsWith("CLUSTER MIGRATION IMPORT")) {
                received.add(command);
                if (refusal.isPresent()) {
                    return refusal.<Object>map(JedisDataException::new);
                }
                task = Optional.of(List.of("accumulate-buffer", ""));
                return Optional.of(ID);
            }
            if (command.startsWith("CLUSTER MIGRATION CANCEL")) {
                received.add(command);
                task = Optional.of(List.of("canceled", "Cancelled due to user request"));
                return Optional.of(1);
            }
            return Optional.empty();
        }

        long epoch() {
            return Long.parseLong(real.clusterInfo("cluster_my_epoch"));
        }

        private List<Object> entry(List<String> stateAndError) {
            return List.of(
                    "id",
                    ID,
                    "slots",
                    "100-102 400-400",
                    "operation",
                    operation,
                    "state",
                    stateAndError.get(0),
                    "last_error",
                    stateAndError.get(1),
                    "retries",
                    0);
        }

        @Override
        public void close() {
            real.close();
            proxy.close();
        }
    }

    @BeforeEach
    void setUp() {
        List<String> all = new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"));
        IntStream.range(0, SlotSet.all().size()).mapToObj(Integer::toString).forEach(all::add);
        source.real.command(all.toArray(String[]::new));
        source.real.command(
                "CLUSTER", "MEET", "127.0.0.1", "" + harness.redis.server(1).port());
        sourceId = new NodeId((String) source.real.command("CLUSTER", "MYID"));
        targetId = new NodeId((String) target.real.command("CLUSTER", "MYID"));
        for (Server server : List.of(source, target)) {
            String name = "a" + harness.agents.size();
            harness.startAgent(AgentOptions.of(name, RedisAddress.parse("127.0.0.1:" + server.proxy.port())));
        }
        harness.awaitState(0, state -> state.knownNodes() == 2 && state.clusterOk());
        harness.awaitState(1, state -> state.knownNodes() == 2 && state.clusterOk());
    }

    @AfterEach
    void tearDown() {
        source.close();
        target.close();
        harness.close();
    }

    private CommandReply migrate(int agent) {
        Endpoint to =
                new Endpoint(targetId, "127.0.0.1", harness.redis.server(1).port(), 0);
        return harness.execute(agent, new SlotCommand.MigrateSlots(SLOTS, to, 50));
    }

    private long taken(int agent) {
        return harness.expectDone(agent, new SlotCommand.SettleSlots(SLOTS, sourceId, targetId, false))
                .stats()
                .get(SlotCommand.SettleSlots.TAKEN);
    }

    /**
     * Assigns the slots to the target with a higher config epoch, as a completed task does. Otherwise the source's
     * gossip could take the slots back.
     */
    private void handOver() {
        Awaitility.await("a higher config epoch on the target").until(() -> {
            target.real.command("CLUSTER", "BUMPEPOCH");
            return source.epoch() < target.epoch()
                    && source.real.clusterInfo("cluster_current_epoch").equals("" + target.epoch());
        });
        SLOTS.stream().forEach(slot -> {
            target.real.command("CLUSTER", "SETSLOT", "" + slot, "NODE", targetId.hex());
            source.real.command("CLUSTER", "SETSLOT", "" + slot, "NODE", targetId.hex());
        });
    }

    private String targetClusterNodes() {
        return (String) target.real.command("CLUSTER", "NODES");
    }

    @Test
    void theTargetTakesTheSlots() {
        assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS)).stats())
                .containsEntry(SlotCommand.CountKeys.ATOMIC, 1L);
        assertThat(migrate(0).stats())
                .containsEntry(SlotCommand.MigrateSlots.BY_TARGET, 1L)
                .containsEntry("left", 1L);
        assertThat(source.received).isEmpty();

        assertThat(MoveStats.of(migrate(1).stats()).remaining()).isEqualTo(1);
        assertThat(MoveStats.of(migrate(1).stats()).remaining()).isEqualTo(1);
        assertThat(target.received).as("started once").containsExactly("CLUSTER MIGRATION IMPORT 100 102 400 400");

        handOver();
        target.task = Optional.of(List.of("completed", ""));
        CommandReply done = migrate(1);
        assertThat(done.result()).isEqualTo(Result.DONE);
        assertThat(MoveStats.of(done.stats()).remaining()).isZero();
        // The handover above may take so long that the agent, which receives no command meanwhile, cancels the task.
        assertThat(target.received)
                .filteredOn(command -> !command.equals(CANCEL))
                .hasSize(1);
    }

    @Test
    void serverErrorsArePassedOn() {
        target.refusal = Optional.of("ERR all slot states must be STABLE to start a slot migration task.");
        assertThat(migrate(1).text()).contains("the target refused the server-side slot import", "must be STABLE");
        target.task = Optional.of(List.of("failed", "RDB channel - Connection is closed"));
        assertThat(migrate(1).text()).contains("the server-side slot import failed: RDB channel");
    }

    /** A server runs one migration task at a time. */
    @Test
    void anImportWaitsForTheRunningTask() {
        target.refusal = Optional.of("ERR another ASM task is already in progress");
        assertThat(MoveStats.of(migrate(1).stats()).remaining()).isEqualTo(1);
        target.task = Optional.of(List.of(
                "failed",
                "Main channel - Failed to sync with source node: Error reply to CLUSTER SYNCSLOTS SYNC from the"
                        + " source: -ERR Another ASM task is already in progress"));
        assertThat(MoveStats.of(migrate(1).stats()).remaining()).isEqualTo(1);
    }

    @Test
    void aFailedOutgoingTaskDoesNotBlockAnImport() {
        target.operation = "migrate";
        target.task = Optional.of(List.of("failed", "Main and RDB channel clients are disconnected."));
        migrate(1);
        assertThat(target.received).containsExactly("CLUSTER MIGRATION IMPORT 100 102 400 400");
    }

    /** The target may be partitioned, and its shard may already have another primary. */
    @Test
    void aTargetCancelsItsImportWhenCommandsStop() {
        migrate(1);
        assertThat(target.received).doesNotContain(CANCEL);
        Awaitility.await().until(() -> target.received.contains(CANCEL));
    }

    @Test
    void aTargetThatRefusesTakesNoSlotsLater() {
        target.task = Optional.of(List.of("wait-stream-eof", ""));
        assertThat(taken(1)).isZero();
        assertThat(target.received).containsExactly(CANCEL);
        assertThat(targetClusterNodes()).contains("[100-<-" + sourceId.hex());
    }

    /** The source's agent connects directly to the target's server, not through the proxy. */
    @Test
    void theSourceBlocksTheImportOfATargetWhoseAgentIsDown() {
        source.task = Optional.of(List.of("stream-eof", ""));
        assertThat(taken(0)).isZero();
        assertThat(targetClusterNodes()).contains("[100-<-" + sourceId.hex());
        assertThat(source.received).as("the source's write pause ends").containsExactly(CANCEL);
    }
}

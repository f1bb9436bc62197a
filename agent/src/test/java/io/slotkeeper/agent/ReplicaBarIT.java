package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReplicaBarIT {
    private static final AgentCommand BAR = new AgentCommand.BarReplicas();
    private static final AgentCommand LIFT = new AgentCommand.LiftBar();

    static Stream<RedisBinary> binaries() {
        return RedisBinary.all().filter(binary -> binary.major() >= 7);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("binaries")
    void aConnectedReplicaStaysAndASilentOneCannotReturnUntilTheBarIsLifted(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2);
                RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0))) {
            harness.formPair();
            primary.command("CONFIG", "SET", "repl-backlog-size", "50000000");
            harness.awaitHeartbeat(
                    0,
                    beat -> beat.condition()
                            .filter(facts -> facts.responsiveReplicas().equals(OptionalInt.of(1)))
                            .isPresent());
            assertThat(connected(harness.expectDone(0, BAR))).isOne();
            assertThat(connected(harness.expectDone(0, BAR))).isOne();
            primary.command("SET", "key", "1");
            assertThat(primary.command("WAIT", "1", "5000")).isEqualTo(1L);

            harness.redis.server(1).sigstop();
            harness.awaitHeartbeat(
                    0,
                    beat -> beat.condition()
                            .filter(facts -> facts.responsiveReplicas().equals(OptionalInt.of(0)))
                            .isPresent());
            assertThat(connected(harness.expectDone(0, BAR))).isZero();
            harness.redis.server(1).sigcont();
            harness.awaitCondition(0, facts -> facts.isSyncRequested());
            primary.command("SET", "key", "2");
            assertThat(primary.command("WAIT", "1", "1500")).isEqualTo(0L);
            assertThat(harness.state(0).syncGuard()).isEqualTo(SyncGuard.BARRED);
            assertThat(primary.config("repl-backlog-size")).isEqualTo("50000000");

            harness.expectDone(0, LIFT);
            harness.expectDone(0, LIFT);
            harness.awaitState(0, state -> state.syncGuard() == SyncGuard.OPEN);
            harness.awaitState(
                    1,
                    state ->
                            state.linkUp() && state.offset() >= harness.state(0).offset());
        }
    }

    private static long connected(CommandReply reply) {
        return reply.stats().get(AgentCommand.BarReplicas.CONNECTED);
    }
}

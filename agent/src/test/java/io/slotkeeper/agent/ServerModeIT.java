package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests how an agent detects the mode of its server, and that it only watches a server that no leader manages. */
class ServerModeIT {
    @Test
    void anObservedServerIsNeverChangedAndItsSentinelsAreReported() {
        try (GroupHarness group = new GroupHarness(RedisBinary.find(), 1, options -> options.withSyncGuard(false))) {
            AgentHarness harness = group.harness;
            harness.grantingLeases = false;
            harness.startAgent(harness.options(0));
            String first =
                    harness.awaitState(0, ReportedNodeState::isStandalone).runId();
            harness.restart(0);
            assertThat(harness.awaitState(0, state -> !state.runId().equals(first)))
                    .matches(state -> !state.fenced() && !state.fullSyncBlocked() && !state.configured());
            RedisProbe client = group.client(0);
            client.command("SET", "a", "1");
            client.command("CONFIG", "SET", "min-replicas-to-write", "255");
            String delay = client.config(SyncGuard.SETTING);

            GroupHarness.await(() -> client.command("PUBLISH", "__sentinel__:hello", "not a hello")
                    .equals(1L));
            client.command("PUBLISH", "__sentinel__:hello", "127.0.0.1,26379,id,0,mymaster,127.0.0.1,6379,0");
            harness.awaitHeartbeat(
                    0, beat -> beat.group().orElseThrow().sentinels().equals(List.of("127.0.0.1:26379")));
            harness.awaitHeartbeat(
                    0,
                    beat -> beat.group()
                            .equals(Optional.of(new GroupReport("", List.of(), true, 0, Optional.empty()))));

            assertThat(harness.state(0).fenced()).isTrue();
            assertThat(client.config(SyncGuard.SETTING)).isEqualTo(delay);
            assertThat(client.info("rdb_changes_since_last_save")).isEqualTo("1");
        }
    }

    @Test
    void aServerThatHasRunInClusterModeNeverBecomesStandalone() {
        try (GroupHarness group = new GroupHarness(RedisBinary.find(), 1, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            harness.grantingLeases = false;
            harness.startAgent(harness.options(0));
            harness.startAgent(
                    new AgentOptionsBuilder("named", harness.options(0).build().redis()).withGroup("jobs"));
            harness.awaitState(0, ReportedNodeState::isStandalone);
            RedisServer standalone = harness.redis.server(0);
            standalone.kill9();

            try (RedisServer cluster = new RedisServer(
                    RedisBinary.find(),
                    standalone.options().withBootGuard(false).withLine("cluster-enabled yes"))) {
                cluster.start();
                harness.awaitState(0, state -> !state.isStandalone());
                assertThat(harness.lastReport(0).identity().busPort()).isEqualTo(standalone.port() + 10_000);
                harness.awaitHeartbeat(0, beat -> beat.group().isEmpty());
                harness.await(1, report -> report.problem() == NodeProblem.CLUSTER_ENABLED);
            }
            harness.restart(0);

            harness.await(0, report -> report.problem() == NodeProblem.CLUSTER_DISABLED);
            harness.await(1, report -> report.problem() == NodeProblem.NONE && report.process() == ProcessState.UP);
        }
    }
}

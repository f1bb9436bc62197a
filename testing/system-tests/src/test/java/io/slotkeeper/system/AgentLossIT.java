package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.WriteLoad;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills or freezes agents while their nodes are healthy. The nodes must not be affected. */
@OnSharedCluster
class AgentLossIT {
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(10);
    /** An agent reports a node as hung after this time without a reply, whatever the state of the node's process. */
    private static final Duration BUSY_AFTER = Duration.ofSeconds(30);
    /** One and a half heartbeat intervals. After this time the agent has sent a probe to its frozen node. */
    private static final Duration PROBE_SENT_AFTER = Duration.ofMillis(150);

    @Test
    void lostAgentsCauseNoFailoverAndComeBack(SystemCluster cluster) {
        String killedPrimaryAgent = cluster.primary("s1");
        String killedReplicaAgent = cluster.replicas("s2").get(0);
        String frozen = cluster.primary("s3");
        JsonNode map = cluster.rest().get("/v1/slots");
        long entries = cluster.historyEnd();
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            cluster.agent(killedPrimaryAgent).kill9();
            cluster.agent(killedReplicaAgent).kill9();
            cluster.agent(frozen).freeze();

            for (String shard : List.of("s1", "s2", "s3")) {
                cluster.awaitHistory(entries, shard, "DECISION_NOTED", "AGENT_LOST");
                awaitFinding(cluster, shard);
            }
            Await.throughout(OBSERVATION_TIME, () -> {
                assertThat(cluster.rest().get("/v1/slots")).isEqualTo(map);
                load.awaitMore(1, SystemCluster.SOON);
            });
            assertNothingLost(cluster, load.stop());
        }
        try (WriteLoad load = cluster.load(2)) {
            cluster.agent(frozen).thaw();
            cluster.heal();
            load.awaitMore(100, SystemCluster.SOON);
            // The thawed agent may fence its node until the leader answers, because the node could have been replaced
            // meanwhile.
            assertNothingLost(cluster, load.stop(), "NOREPLICAS");
        }
        assertThat(cluster.rest().get("/v1/slots")).isEqualTo(map);
        cluster.awaitHistory(entries, "s1", "DECISION_NOTED", "RECOVERED");
    }

    /** An agent that was frozen must not count its own pause as silence of the node. */
    @Test
    @Tag("long")
    void anAgentFrozenDuringAProbeDoesNotReportItsNodeAsHung(SystemCluster cluster) {
        String primary = cluster.primary("s2");
        JsonNode map = cluster.rest().get("/v1/slots");
        cluster.server(primary).sigstop();
        Await.sleepUntilElapsed(System.nanoTime(), PROBE_SENT_AFTER);
        cluster.agent(primary).freeze();
        cluster.server(primary).sigcont();
        try (WriteLoad load = cluster.load(2)) {
            Await.sleepUntilElapsed(System.nanoTime(), BUSY_AFTER.plusMillis(500));
            cluster.agent(primary).thaw();
            Await.throughout(Duration.ofSeconds(5), () -> {
                assertThat(cluster.rest().get("/v1/slots")).isEqualTo(map);
                load.awaitMore(1, SystemCluster.SOON);
            });
            assertNothingLost(cluster, load.stop(), "NOREPLICAS");
        }
    }

    private static void assertNothingLost(SystemCluster cluster, History history, String... allowed) {
        System.out.println("Writes: " + history.blockedMillis() + " " + history.errors());
        assertThat(history.errors().keySet()).isSubsetOf(allowed);
        assertThat(cluster.checker().check(history).clean()).isTrue();
    }

    private static void awaitFinding(SystemCluster cluster, String shard) {
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.shard(shard).path("findings").findValuesAsText("code"))
                        .contains("AGENT_LOST"));
    }
}

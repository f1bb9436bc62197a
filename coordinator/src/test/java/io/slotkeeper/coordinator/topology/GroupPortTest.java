package io.slotkeeper.coordinator.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.api.FakeServers.Condition;
import io.slotkeeper.core.map.ShardState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what {@link SentinelParityIT} cannot compare with a real Sentinel. */
class GroupPortTest {
    private static final String REPLICA = "slave 127.0.0.1:7001 127.0.0.1 7001 @ jobs 127.0.0.1 7000";

    private final GroupPort port = new GroupPort();
    private RawClient client;
    private RawClient subscriber;

    @BeforeEach
    void connect() throws IOException {
        port.servers.publish("jobs", ShardState.ACTIVE, 7000, 7001);
        client = port.connect();
        subscriber = port.connect();
        subscriber.call("PSUBSCRIBE *");
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        subscriber.close();
        port.close();
    }

    private Map<String, String> replica() {
        return client.call("SENTINEL REPLICAS jobs").items().get(0).fields();
    }

    @Test
    void aReplicaThatRestartsAsAPrimaryIsFlaggedUntilItIsInSync() throws IOException {
        assertThat(replica()).containsEntry("flags", "slave").containsEntry("runid", "first-7001");

        port.servers.set(7001, Condition.RESTARTED);
        assertThat(subscriber.eventsUntil("+sdown")).containsExactly("+reboot " + REPLICA, "+sdown " + REPLICA);
        assertThat(replica()).containsEntry("flags", "s_down,slave").containsEntry("role-reported", "master");

        port.servers.set(7001, Condition.SYNCING);
        assertThat(subscriber.eventsUntil("+convert-to-slave")).endsWith("+convert-to-slave " + REPLICA);
        assertThat(replica()).containsEntry("flags", "s_down,slave").containsEntry("master-link-status", "err");

        port.servers.set(7001, Condition.HEALTHY);
        assertThat(subscriber.eventsUntil("-sdown")).containsExactly("-sdown " + REPLICA);
        assertThat(replica()).containsEntry("flags", "slave").containsEntry("master-link-status", "ok");
    }

    @Test
    void aLoadingReplicaIsFlagged() throws IOException {
        port.servers.set(7001, Condition.LOADING);

        assertThat(subscriber.eventsUntil("+sdown")).containsExactly("+sdown " + REPLICA);
        assertThat(replica()).containsEntry("flags", "s_down,slave");
    }

    @Test
    void aDisconnectedReplicaServesReadsOnlyWhileThePrimaryIsDown() throws IOException {
        port.servers.set(7001, Condition.CUT_OFF);
        assertThat(subscriber.eventsUntil("+sdown")).containsExactly("+sdown " + REPLICA);

        port.markDown("jobs", 7000);
        assertThat(subscriber.eventsUntil("-sdown"))
                .containsExactly(
                        "+sdown master jobs 127.0.0.1 7000",
                        "+odown master jobs 127.0.0.1 7000 #quorum 1/1",
                        "-sdown " + REPLICA);
        assertThat(client.call("SENTINEL MASTER jobs").fields())
                .containsEntry("flags", "s_down,o_down,master,disconnected");
        assertThat(client.call("SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 7000 0 *"))
                .hasToString("* (:1) ($*) (:0)");
    }

    @Test
    void sentinelFailoverRunsASwitchoverInWhichNothingIsDown() throws IOException {
        assertThat(client.call("SENTINEL FAILOVER jobs")).hasToString("+OK");

        assertThat(subscriber.eventsUntil("+convert-to-slave"))
                .contains("+switch-master jobs 127.0.0.1 7000 127.0.0.1 7001")
                .noneMatch(event -> event.contains("down"));
        assertThat(replica()).containsEntry("port", "7000").containsEntry("flags", "slave");
    }

    @Test
    void aReplicaWithoutACurrentReportIsNotOffered() throws IOException {
        port.servers.set(7001, Condition.AGENT_LOST);
        assertThat(subscriber.eventsUntil("+sdown")).containsExactly("+sdown " + REPLICA);

        port.markDown("jobs", 7000);
        subscriber.eventsUntil("+odown");
        assertThat(replica()).containsEntry("flags", "s_down,slave");
    }

    @Test
    void theUnconfirmedPrimaryOfAnObservedGroupIsNotNamed() throws IOException {
        port.servers.publish("jobs", ShardState.OBSERVED, 7000, 7001);
        port.markDown("jobs", 7000);
        subscriber.eventsUntil("+odown");

        for (String lookup :
                List.of("SENTINEL GET-MASTER-ADDR-BY-NAME jobs", "SENTINEL MASTER jobs", "SENTINEL MASTERS")) {
            assertThat(client.call(lookup).toString()).doesNotContain("7000");
        }
        assertThat(client.call("INFO sentinel").toString()).contains("sentinel_masters:0");
    }

    @Test
    void clientsFollowAnObservedGroup() throws IOException {
        port.servers.publish("cache", ShardState.OBSERVED, 7002, 7003);
        port.servers.publish("cache", ShardState.OBSERVED, 7003, 7002);

        assertThat(subscriber.eventsUntil("+switch-master"))
                .startsWith("+monitor master cache 127.0.0.1 7002 quorum 1")
                .endsWith("+switch-master cache 127.0.0.1 7002 127.0.0.1 7003")
                .noneMatch(event -> event.contains("failover"));
        assertThat(client.call("SENTINEL GET-MASTER-ADDR-BY-NAME cache")).hasToString("* ($127.0.0.1) ($7003)");
        // A foreign Sentinel watches this group, and clients must not discover it.
        assertThat(client.call("SENTINEL SENTINELS cache").items()).isEmpty();
    }

    @Test
    void aGroupIsUnknownWhileItIsFormed() throws IOException {
        port.servers.publish("new", ShardState.FORMING, 7002, 7003);
        port.markDown("jobs", 7001);

        assertThat(subscriber.eventsUntil("+sdown")).containsExactly("+sdown " + REPLICA);
        assertThat(client.call("ROLE")).hasToString("* ($sentinel) (* ($jobs))");
        assertThat(client.call("SENTINEL GET-MASTER-ADDR-BY-NAME new")).hasToString("*-1");
    }

    @Test
    void reconfigurationIsRefusedWithItsEquivalent() {
        assertThat(client.call("SENTINEL MONITOR other 127.0.0.1 7002 2").toString())
                .startsWith("-ERR")
                .contains("slotkeeper adopt");
        assertThat(client.call("SENTINEL REMOVE jobs").toString()).contains("slotkeeper release");
        assertThat(client.call("SENTINEL SET jobs quorum 1").toString()).contains("slotkeeper coordinator");
        assertThat(client.call("SHUTDOWN").toString()).contains("SIGTERM");
    }
}

package io.slotkeeper.core.protocol;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sample heartbeats of agent a2, whose node is a replica. */
public final class SampleHeartbeats {
    /** The feature level in the golden files. */
    private static final int LEVEL = 2;

    private static final ReportedNodeState VIEW = Samples.replicaView(2, 1);

    private SampleHeartbeats() {}

    /** Returns a heartbeat with every section. Only the offset depends on the sequence number. */
    public static Heartbeat full(String instance, long sequence, long uptimeSeconds) {
        return new Heartbeat(
                LEVEL,
                Samples.report(2, instance, sequence, ProcessState.UP, VIEW.withProgress(1000 * sequence, 50)),
                Optional.of(new AgentLeaseStatus(
                        "a2", instance, 1000, 7, Optional.of(new FenceReport(1, FenceReport.Cause.RESTART, 840)))),
                Optional.of(new DataReport(
                        "a2",
                        VIEW.runId(),
                        VIEW.replicationId(),
                        Optional.of(ReplicationHistory.parse("0123456789ab:7:2")),
                        uptimeSeconds,
                        -1,
                        0,
                        "")),
                Optional.of(NodeCondition.of(
                        "a2", instance, Optional.empty(), Optional.of(Map.of("app", "12")), Optional.empty())),
                Optional.of(new ExternalAddressReport("a2", Optional.of(new Address("redis.example", 31_000)))),
                Optional.of(new NodeLoad("a2", Map.of(NodeLoad.CLIENTS, 3L))),
                Optional.of(new ServerCapabilities(List.of("VALKEY_CLUSTER", "OF_A_LATER_RELEASE"))),
                Optional.empty());
    }

    public static Heartbeat bare(String instance, long sequence) {
        return Heartbeat.of(LEVEL, full(instance, sequence, 0).report());
    }
}

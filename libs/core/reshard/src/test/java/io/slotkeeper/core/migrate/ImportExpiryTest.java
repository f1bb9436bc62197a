package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportExpiryTest {
    /**
     * Each character is one second: {@code f} means that the node is fenced, and {@code x} that its imports are
     * cancelled. Valkey reports its Redis version as 7.2.4.
     */
    @ParameterizedTest
    @CsvSource({
        "7.2.4,  PRIMARY, .fffffff, ...x..x.",
        "7.2.4,  PRIMARY, .ff.ff.f, ........",
        "7.2.4,  PRIMARY, .....fff, .......x",
        "7.2.4,  REPLICA, .fffffff, ........",
        "7.0.15, PRIMARY, .fffffff, ........"
    })
    void importsAreCancelledWhileAValkeyPrimaryStaysFenced(
            String version, NodeRole role, String fenced, String expected) {
        ImportExpiry expiry = new ImportExpiry(0);
        StringBuilder due = new StringBuilder();
        for (int second = 0; second < fenced.length(); second++) {
            ReportedNodeState nodeState = nodeState(version, role, fenced.charAt(second) == 'f');
            due.append(expiry.pollDue(Optional.of(nodeState), second * 1_000_000_000L) ? 'x' : '.');
        }
        assertThat(due).hasToString(expected);
    }

    private static ReportedNodeState nodeState(String version, NodeRole role, boolean fenced) {
        ReportedNodeState v = Samples.primaryView(1);
        return new ReportedNodeState(
                v.id(),
                v.runId(),
                version,
                role,
                v.primary(),
                v.replicationId(),
                v.offset(),
                v.linkUp(),
                v.synced(),
                v.keys(),
                v.configEpoch(),
                v.slots(),
                v.viewDigest(),
                v.knownNodes(),
                v.anomalies(),
                v.clusterOk(),
                fenced,
                v.fullSyncBlocked(),
                v.configured(),
                v.config(),
                v.replicaRequirement(),
                v.resumePoint());
    }
}

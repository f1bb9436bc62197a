package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportExpiryTest {
    /** A letter for each second: f while the node is fenced, x when its imports end. Valkey calls itself 7.2.4. */
    @ParameterizedTest
    @CsvSource({
        "7.2.4,  PRIMARY, .fffffff, ...x..x.",
        "7.2.4,  PRIMARY, .ff.ff.f, ........",
        "7.2.4,  PRIMARY, .....fff, .......x",
        "7.2.4,  REPLICA, .fffffff, ........",
        "7.0.15, PRIMARY, .fffffff, ........"
    })
    void importsEndWhileAPrimaryOfValkeyStaysFenced(String version, NodeRole role, String fenced, String expected) {
        ImportExpiry expiry = new ImportExpiry(0);
        StringBuilder due = new StringBuilder();
        for (int second = 0; second < fenced.length(); second++) {
            NodeView view = view(version, role, fenced.charAt(second) == 'f');
            due.append(expiry.isDue(Optional.of(view), second * 1_000_000_000L) ? 'x' : '.');
        }
        assertThat(due).hasToString(expected);
    }

    private static NodeView view(String version, NodeRole role, boolean fenced) {
        NodeView v = Samples.primaryView(1);
        return new NodeView(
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
                v.looseEnds(),
                v.clusterOk(),
                fenced,
                v.syncHeld(),
                v.configured(),
                v.config(),
                v.redundancy(),
                v.resumed());
    }
}

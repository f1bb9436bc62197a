package io.slotkeeper.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.UnfinishedImport;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Tests that an import counts as running while its marker changes. */
class ImportProbeTest {
    private static final long SECOND = 1_000_000_000L;

    private final ImportProbe probe = new ImportProbe(requests -> Future.failedFuture("not used"));

    @Test
    void aMarkerThatNoLongerChangesBelongsToAStoppedImport() {
        probe.onMarker("{\"source\":\"redis://old:6379\",\"beat\":1}", 0);
        probe.onMarker("{\"source\":\"redis://old:6379\",\"beat\":2}", 8 * SECOND);
        probe.onMarker("{\"source\":\"redis://old:6379\",\"beat\":2}", 15 * SECOND);

        assertThat(probe.found(15 * SECOND)).contains(new UnfinishedImport("redis://old:6379", true));
        assertThat(probe.found(20 * SECOND)).contains(new UnfinishedImport("redis://old:6379", false));

        probe.onMarker("", 21 * SECOND);
        assertThat(probe.found(21 * SECOND)).isEmpty();
    }
}

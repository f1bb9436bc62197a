package io.slotkeeper.core.decide;

import static io.slotkeeper.core.analysis.Views.awaited;
import static io.slotkeeper.core.analysis.Views.following;
import static io.slotkeeper.core.analysis.Views.gone;
import static io.slotkeeper.core.analysis.Views.shard;
import static io.slotkeeper.core.analysis.Views.observed;
import static io.slotkeeper.core.analysis.Views.silent;
import static io.slotkeeper.core.analysis.Views.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In these tests, replica 2 has started from its own disk, and the primary's first minute has passed. */
class LatecomersTest {
    private final ObservedNode candidate = observed(2, ProcessState.UP, following(2, 1, false, false));

    /** A server that reads a big key or waits for its disk does not even reply with LOADING. */
    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "LOADING", "SILENT", "BUSY", "HUNG"})
    void oneThatMayBeLoadingIsWaitedFor(ProcessState state) {
        assertThat(objectionBeside(observed(3, state, view(3)))).contains(SkipReason.REPLICA_AWAITED);
    }

    @Test
    void oneThatHasLoadedIsWaitedForUntilItHasToldOfItsData() {
        ObservedNode loaded = observed(3, ProcessState.UP, following(3, 1, false, false));

        assertThat(objectionBeside(awaited(loaded))).contains(SkipReason.REPLICA_AWAITED);
        assertThat(objectionBeside(loaded)).isEmpty();
    }

    @Test
    void oneThatIsDeadIsNot() {
        assertThat(objectionBeside(silent(3, true))).contains(SkipReason.REPLICA_AWAITED);
        assertThat(objectionBeside(silent(3, false))).isEmpty();
        assertThat(objectionBeside(gone(3))).isEmpty();
    }

    private Optional<SkipReason> objectionBeside(ObservedNode other) {
        return PendingReplicas.reasonToWait(shard(gone(1), candidate, other), candidate);
    }
}

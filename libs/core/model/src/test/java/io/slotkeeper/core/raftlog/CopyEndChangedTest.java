package io.slotkeeper.core.raftlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesClosed;
import io.slotkeeper.core.raftlog.BatchRecord.CopyEndChanged;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyEndChangedTest {
    private static final CopyEndChanged TRANSLATED = new CopyEndChanged(1, 1, new ReplicationPosition(8, 4711));

    @Test
    void theEpochStaysThatOfTheHandover() {
        assertThat(Samples.after(Samples.switched(), TRANSLATED).operations().copyEnds())
                .containsExactly(new CopyEnd(1, 1, 1, TRANSLATED.position()));
    }

    @Test
    void aLateRecordDoesNotUndoALoss() {
        ClusterState state =
                Samples.after(Samples.switched(), new CopyEndChanged(1, 1, ReplicationPosition.NOWHERE), TRANSLATED);

        assertThat(state.operations().copyEnd(1, 1).map(CopyEnd::position)).contains(ReplicationPosition.NOWHERE);
    }

    @Test
    void aClosedBatchLeavesNoState() {
        ClusterState closed = Samples.after(Samples.switched(), new BatchesClosed(1, List.of(1)));

        assertThat(StateCodec.encode(closed)[0])
                .as("the format of the first release")
                .isOne();
        assertThat(TRANSLATED.applyTo(closed).rejection()).isPresent();
    }
}

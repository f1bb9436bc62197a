package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceRequest.ExclusiveDrain;
import io.slotkeeper.core.request.RefusalCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an exclusive drain works as a lock on its shard. */
class ExclusiveDrainTest {
    private final FakeGroups groups = new FakeGroups();

    @Test
    void oneDrainExcludesAllOthersOfItsShardUntilItEnds() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.accept(new ExclusiveDrain("a2", 2000, false));

        for (String node : List.of("a1", "a2")) {
            assertThat(groups.refuse(RefusalCode.NODE_DRAINED, new ExclusiveDrain(node, 2000, false)))
                    .contains("(a2) is already drained");
        }
        groups.accept(new MaintenanceRequest.Drain("a2", 2000, false));
        groups.accept(new ExclusiveDrain("b2", 2000, false));

        groups.accept(new MaintenanceRequest.Undrain("a2"));
        groups.accept(new ExclusiveDrain("a1", 2000, false));
        assertThat(groups.members("jobs")).containsExactly("a2", "a1");
    }
}

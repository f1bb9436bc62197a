package io.slotkeeper.core.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MovePlansTest {
    @Test
    void theRemovalOfAShardWithoutSlotsMentionsNoMigration() {
        SlotMap map = Samples.formed().map();
        Shard empty = new Shard("s9", 1, SlotSet.empty(), ShardState.ACTIVE, Samples.node(99), List.of());
        List<Shard> shards = new ArrayList<>(map.shards());
        shards.add(empty);

        OperationPlan plan = MovePlans.spread(
                SlotMap.of(map.version(), shards, List.of()), OperationKind.REMOVE_SHARD, "s9", Spread.EVEN);

        assertThat(plan.text()).isEqualTo("remove shard s9, which has no slots.");
    }
}

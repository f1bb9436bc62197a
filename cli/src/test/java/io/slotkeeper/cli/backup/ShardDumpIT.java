package io.slotkeeper.cli.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.cli.HalfMoved;
import io.slotkeeper.cli.node.ShardMap;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardDumpIT {
    @Test
    void aShardWhoseKeysArePartlyElsewhereGivesNoDump() throws IOException, InterruptedException {
        try (HalfMoved nodes = new HalfMoved()) {
            ShardMap.Shard shard =
                    new ShardMap.Shard("s1", 1, SlotSet.of(SlotRange.of(HalfMoved.SLOT)), List.of(nodes.owner()));
            try (ShardDump prepared = ShardDump.prepare(shard, HalfMoved.ACCESS)) {
                nodes.beginToMove();
                assertThatThrownBy(prepared::start).hasMessageContainingAll("the slots 77 of", "half moved");
            }
            assertThatThrownBy(() -> ShardDump.prepare(shard, HalfMoved.ACCESS)).hasMessageContaining("half moved");
        }
    }
}

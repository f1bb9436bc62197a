package io.slotkeeper.transfer.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.testkit.HalfMigratedSlot;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardSnapshotIT {
    private static final NodeAccess ACCESS = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    @Test
    void aShardWithHalfMigratedSlotsCannotBeBackedUp() throws IOException, InterruptedException {
        try (HalfMigratedSlot nodes = new HalfMigratedSlot()) {
            ShardMap.Shard shard = new ShardMap.Shard(
                    "s1",
                    1,
                    SlotSet.of(SlotRange.of(HalfMigratedSlot.SLOT)),
                    List.of(new ShardNode(
                            "", nodes.owner().getHost(), nodes.owner().getPort())));
            try (ShardSnapshot prepared = ShardSnapshot.prepare(shard, ACCESS)) {
                nodes.startMigration();
                assertThatThrownBy(prepared::start).hasMessageContainingAll("the slots 77 of", "half migrated");
            }
            assertThatThrownBy(() -> ShardSnapshot.prepare(shard, ACCESS)).hasMessageContaining("half migrated");
        }
    }
}

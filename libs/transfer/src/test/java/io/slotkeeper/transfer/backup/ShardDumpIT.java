package io.slotkeeper.transfer.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.testkit.HalfMoved;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardDumpIT {
    private static final NodeAccess ACCESS = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    @Test
    void aShardWhoseKeysArePartlyElsewhereGivesNoDump() throws IOException, InterruptedException {
        try (HalfMoved nodes = new HalfMoved()) {
            ShardMap.Shard shard = new ShardMap.Shard(
                    "s1",
                    1,
                    SlotSet.of(SlotRange.of(HalfMoved.SLOT)),
                    List.of(new ShardNode(
                            "", nodes.owner().getHost(), nodes.owner().getPort())));
            try (ShardDump prepared = ShardDump.prepare(shard, ACCESS)) {
                nodes.beginToMove();
                assertThatThrownBy(prepared::start).hasMessageContainingAll("the slots 77 of", "half moved");
            }
            assertThatThrownBy(() -> ShardDump.prepare(shard, ACCESS)).hasMessageContaining("half moved");
        }
    }
}

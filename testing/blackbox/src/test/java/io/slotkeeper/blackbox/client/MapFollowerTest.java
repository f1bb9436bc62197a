package io.slotkeeper.blackbox.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MapFollowerTest {
    private static final String FRAME = """
            {"version":4,"shards":[
              {"id":"s1","slots":[[0,8191]],"acks":1,"primary":{"host":"a"},"replicas":[{"host":"b"},{"host":"c"}]},
              {"id":"s2","slots":[[8192,16383]],"primary":{"host":"d"},"replicas":[]}]}
            """;

    private final SlotMap map = SlotMap.parse(new Rest.Reply(200, FRAME).json());

    @Test
    void aTagBelongsToTheOwnerOfItsSlot() {
        assertThat(SlotMap.slotOf("foo")).isEqualTo(12182);
        assertThat(map.shardOf("foo").orElseThrow().id()).isEqualTo("s2");
    }

    @Test
    void anOldMapMeansWaitingForAllReplicas() {
        MapFollower.View view = new MapFollower.View(map, 1_000);
        assertThat(view.replicasToAwait(map.shards().get(0), 3_900)).isEqualTo(1);
        assertThat(view.replicasToAwait(map.shards().get(0), 4_100)).isEqualTo(2);
    }
}

package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class InSyncFramesTest {
    @Test
    void aChangeWithoutAcksRemovesThem() throws IOException {
        SlotMap map = SlotMap.of(1, change(",'acks':2,'inSync':['a','b']").shards());
        assertThat(map.shard("s1").orElseThrow().acks()).hasValue(2);
        assertThat(map.shard("s1").orElseThrow().inSync()).containsExactlyInAnyOrder("a", "b");

        Shard after = map.with(2, change("").shards(), List.of()).shard("s1").orElseThrow();
        assertThat(after.acks()).isEmpty();
        assertThat(after.inSync()).isEmpty();
    }

    @Test
    void acksThatWouldConfirmEveryWriteAreRefused() {
        for (String acks : List.of("0", "-1", "null", "'two'")) {
            assertThatThrownBy(() -> change(",'acks':" + acks)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void onlyACurrentFrameAnswersAPing() throws IOException {
        assertThat(FrameReader.pingOf(read("{'type':'current','version':4,'ping':7}")))
                .hasValue(7);
        assertThat(FrameReader.pingOf(read("{'type':'current','version':4,'ping':'x'}")))
                .isEmpty();
        assertThat(FrameReader.pingOf(change(""))).isEmpty();
    }

    private static SlotFrame change(String fields) throws IOException {
        return read("{'type':'change','version':2,'shards':[{'id':'s1'" + fields + "}]}");
    }

    private static SlotFrame read(String text) throws IOException {
        return FrameReader.read(text.replace('\'', '"'), false);
    }
}

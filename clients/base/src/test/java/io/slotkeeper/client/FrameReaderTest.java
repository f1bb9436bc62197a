package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameReaderTest {
    @Test
    void readsASnapshotAndSkipsUnknownFields() throws IOException {
        SlotFrame frame = FrameReader.read(Frames.snapshot("a", 41), false);
        assertThat(frame.isSnapshot()).isTrue();
        assertThat(frame.version()).isEqualTo(41);
        Shard shard = frame.shards().get(0);
        assertThat(shard.epoch()).isEqualTo(3);
        assertThat(shard.slots().size()).isEqualTo(16384);
        assertThat(shard.primary()).contains(new Node("a7000", "127.0.0.1", 7000, "a"));
        assertThat(shard.changing()).isFalse();
    }

    @Test
    void acceptsAShardWithoutPrimaryAndAnUnknownState() throws IOException {
        SlotFrame frame = FrameReader.read(
                "{\"type\":\"change\",\"version\":1,\"shards\":[{\"id\":\"s1\",\"slots\":[],"
                        + "\"state\":\"dreaming\",\"primary\":null}],\"removedShards\":[\"s2\"]}",
                false);
        assertThat(frame.shards().get(0).primary()).isEmpty();
        assertThat(frame.shards().get(0).state()).isEqualTo("dreaming");
        assertThat(frame.removedShards()).containsExactly("s2");
    }

    @Test
    void givesOutsideClientsTheOutsideAddresses() throws IOException {
        String text = Frames.snapshot("a", 41)
                .replace("\"port\":7001", "\"port\":7001,\"outside\":{\"host\":\"redis.example\",\"port\":31001}");
        SlotMap inside = SlotMap.of(41, FrameReader.read(text, false).shards());
        assertThat(inside.nodes()).extracting(Node::address).containsExactly("127.0.0.1:7000", "127.0.0.1:7001");
        SlotMap outside = SlotMap.of(41, FrameReader.read(text, true).shards());
        assertThat(outside.nodes()).extracting(Node::address).containsExactly("127.0.0.1:7000", "redis.example:31001");
        assertThat(outside.targetOf("127.0.0.1:7001")).isEqualTo("redis.example:31001");
        assertThat(outside.targetOf("127.0.0.1:9999")).isEqualTo("127.0.0.1:9999");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hello",
                "[]",
                "{}",
                "{\"type\":\"snapshot\"}",
                "{\"type\":\"snapshot\",\"version\":1,\"shards\":[{\"slots\":[[0,99999]]}]}",
                "{\"type\":\"snapshot\",\"version\":1,\"shards\":[{\"slots\":[[1]]}]}",
                "{\"type\":\"snapshot\",\"version\":1,\"shards\":[{",
                "{\"type\":\"change\",\"version\":1,\"cause\":{\"version\":2}}",
                "{\"type\":\"change\",\"version\":1,\"shards\":[{\"id\":{\"id\":\"s1\"}}]}"
            })
    void rejectsMalformedFrames(String text) {
        assertThatThrownBy(() -> FrameReader.read(text, false)).isInstanceOf(IOException.class);
    }
}

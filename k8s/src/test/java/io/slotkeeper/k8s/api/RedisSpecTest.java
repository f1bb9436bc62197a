package io.slotkeeper.k8s.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RedisSpecTest {
    @Test
    void yamlValuesAreConvertedToRedisSyntax() {
        RedisSpec redis = Serialization.unmarshal(
                "{\"config\": {\"appendonly\": true, \"activedefrag\": false, \"maxclients\": 10000, \"maxmemory\": 1e9,"
                        + " \"hz\": 12.5, \"save\": \"60 1\"}}",
                RedisSpec.class);
        assertThat(redis.directives())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "appendonly", "yes",
                        "activedefrag", "no",
                        "maxclients", "10000",
                        "maxmemory", "1000000000",
                        "hz", "12.5",
                        "save", "60 1"));
    }
}

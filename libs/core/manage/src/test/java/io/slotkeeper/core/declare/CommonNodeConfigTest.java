package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.NodeLocalConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CommonNodeConfigTest {
    private static NodeLocalConfig node(Map<String, String> values) {
        return NodeLocalConfig.ofText(new NodeLocalConfig(new TreeMap<>(values)).toText());
    }

    @Test
    void onlyValuesThatAreIdenticalOnAllNodesBecomeManaged() {
        CommonNodeConfig common = CommonNodeConfig.of(
                List.of(
                        node(Map.of(
                                "user:app",
                                "on #1 #2 +get",
                                "setting:notify-keyspace-events",
                                "",
                                "user:old",
                                "on +get")),
                        node(Map.of(
                                "user:app",
                                "on #2 #1 +get",
                                "setting:notify-keyspace-events",
                                "",
                                "setting:timeout",
                                "9"))),
                (name, value) -> true);
        assertThat(common.identical())
                .containsOnlyKeys("user:app", "setting:notify-keyspace-events")
                .containsEntry("setting:notify-keyspace-events", "");
        assertThat(common.text())
                .isEqualTo(" Identical on all nodes, and from now on managed for all current and future nodes:"
                        + " setting notify-keyspace-events, ACL user 'app'."
                        + " Left unmanaged (different between nodes, or not manageable):"
                        + " setting timeout, ACL user 'old'.");
    }

    @Test
    void valuesThatCannotBeManagedAreListedAsUnmanaged() {
        List<NodeLocalConfig> nodes =
                List.of(node(Map.of("user:app", "on (+get)")), node(Map.of("user:app", "on (+get)")));
        assertThat(CommonNodeConfig.of(nodes, (name, value) -> !value.contains("(")))
                .satisfies(common -> assertThat(common.identical()).isEmpty())
                .satisfies(common -> assertThat(common.unmanaged()).containsExactly("user:app"));
    }
}

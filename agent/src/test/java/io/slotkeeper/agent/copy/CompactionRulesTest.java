package io.slotkeeper.agent.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.NodeReply;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The replies are constructed from the documentation of {@code TS.INFO}. */
class CompactionRulesTest {
    private static final List<byte[]> KEYS = List.of(bytes("text"), bytes("raw"));

    @Test
    void aSeriesWithARuleIsNamed() {
        NodeReply rule = NodeReply.of(List.of(text("hourly"), text("3600000"), text("AVG")));

        assertThat(check(List.of(rule)).cause()).hasMessageStartingWith("COMPACTION_RULES: the time series raw has");
    }

    @Test
    void aSeriesWithoutRulesPasses() {
        assertThat(check(List.of()).succeeded()).isTrue();
    }

    private static Future<Void> check(List<NodeReply> rules) {
        NodeReply info = NodeReply.of(List.of(text("totalSamples"), text("1"), text("rules"), NodeReply.of(rules)));
        Deque<List<NodeReply>> replies =
                new ArrayDeque<>(List.of(List.of(text("string"), text("TSDB-TYPE")), List.of(info)));
        return KeyInspector.requireNoRules(requests -> Future.succeededFuture(replies.remove()), KEYS);
    }

    private static NodeReply text(String text) {
        return NodeReply.of(bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}

package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.MoveProblem;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Finds time series that take part in a compaction rule. RedisTimeSeries omits these rules from {@code DUMP}. */
final class CompactionRules {
    private static final String TYPE = "TSDB-TYPE";

    private CompactionRules() {}

    static Future<Boolean> arePossibleOn(NodeCommands node) {
        return node.run(RedisRequest.of("INFO", "modules"))
                .map(modules -> modules.text().contains("module:name=timeseries,"));
    }

    /** Fails with the name of the first key that has a rule. The target of a rule is in the same slot as its source. */
    static Future<Void> requireNone(NodeCommands node, List<byte[]> keys) {
        return node.run(keys.stream()
                        .map(key -> RedisRequest.of("TYPE").arg(key))
                        .toList())
                .map(types -> IntStream.range(0, keys.size())
                        .filter(i -> types.get(i).text().equals(TYPE))
                        .mapToObj(keys::get)
                        .toList())
                .compose(series -> series.isEmpty() ? Future.succeededFuture() : check(node, series));
    }

    private static Future<Void> check(NodeCommands node, List<byte[]> series) {
        return node.run(series.stream()
                        .map(key -> RedisRequest.of("TS.INFO").arg(key))
                        .toList())
                .compose(replies -> {
                    for (int i = 0; i < replies.size(); i++) {
                        NodeReply info = replies.get(i);
                        if (info.isError()) {
                            return Future.failedFuture(
                                    SourceErrors.describe("read a time series (TS.INFO)", info.error()));
                        }
                        if (hasRules(info)) {
                            return Future.failedFuture(MoveProblem.COMPACTION_RULES.message("the time series "
                                    + new String(series.get(i), StandardCharsets.UTF_8)
                                    + " has compaction rules, which cannot be migrated"));
                        }
                    }
                    return Future.succeededFuture();
                });
    }

    private static boolean hasRules(NodeReply info) {
        return IntStream.range(0, info.size() / 2)
                .anyMatch(i -> info.element(2 * i).text().equals("rules")
                        && info.element(2 * i + 1).size() > 0);
    }
}

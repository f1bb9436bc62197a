package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.UnfinishedImport;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Watches the marker key of {@code slotkeeper import} on the primary that owns its slot. Runs on the agent's event
 * loop.
 */
final class ImportProbe {
    private static final int SLOT = KeySlot.of(UnfinishedImport.KEY.getBytes(StandardCharsets.US_ASCII));
    /** Unlike EXISTS and GET, this does not count as a keyspace miss in the server's statistics. */
    private static final RedisRequest EXISTS = RedisRequest.of("MEMORY", "USAGE", UnfinishedImport.KEY);
    /** Reads only the start of the marker, which holds the source and a counter. */
    private static final RedisRequest READ = RedisRequest.of("GETRANGE", UnfinishedImport.KEY, "0", "511");

    private static final Pattern SOURCE = Pattern.compile("\"source\"\\s*:\\s*\"(rediss?://[\\w.:%\\[\\]-]+)\"");
    /** An import rewrites its marker every second, but may wait longer for a source to start its full sync. */
    private static final long STOPPED_AFTER_NANOS = 10_000_000_000L;

    private final NodeCommands node;
    private String marker = "";
    private long changedNanos;

    ImportProbe(NodeCommands node) {
        this.node = node;
    }

    /** Reads the marker. Never fails: without a reply, the previous result stays in effect. */
    Future<Void> check(Optional<ReportedNodeState> nodeState) {
        if (nodeState
                .filter(now -> now.role() == NodeRole.PRIMARY && now.slots().contains(SLOT))
                .isEmpty()) {
            marker = "";
            return Future.succeededFuture();
        }
        return node.run(EXISTS)
                .compose(size -> size.isAbsent()
                        ? Future.succeededFuture("")
                        : node.run(READ).map(NodeReply::text))
                .onSuccess(text -> onMarker(text, System.nanoTime()))
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }

    void onMarker(String text, long nowNanos) {
        if (!text.equals(marker)) {
            marker = text;
            changedNanos = nowNanos;
        }
    }

    Optional<UnfinishedImport> found(long nowNanos) {
        if (marker.isEmpty()) {
            return Optional.empty();
        }
        Matcher source = SOURCE.matcher(marker);
        return Optional.of(new UnfinishedImport(
                source.find() ? source.group(1) : "", nowNanos - changedNanos < STOPPED_AFTER_NANOS));
    }
}

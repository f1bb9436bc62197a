package io.slotkeeper.cli;

import io.slotkeeper.cli.node.NodeAccess;
import io.slotkeeper.cli.node.ShardNode;
import io.slotkeeper.cli.process.RedisAccess;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.Optional;
import org.awaitility.Awaitility;

/** Two nodes, of which the first owns a slot that can be left on its way to the other. */
public final class HalfMoved implements AutoCloseable {
    public static final int SLOT = 77;
    public static final NodeAccess ACCESS = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private final LocalRedisGroup group = LocalRedisGroup.start(
            RedisBinary.find(), 2, options -> options.withSyncGuard(false).withLine("repl-diskless-sync-delay 0"));
    private final RedisProbe owner = new RedisProbe(group.server(0).address());

    public HalfMoved() {
        owner.command("CLUSTER", "ADDSLOTS", Integer.toString(SLOT));
        owner.command(
                "CLUSTER", "MEET", "127.0.0.1", Integer.toString(group.server(1).port()));
    }

    public ShardNode owner() {
        return new ShardNode(owner.nodeId(), "127.0.0.1", group.server(0).port());
    }

    /** As {@code redis-cli --cluster reshard} begins. */
    public void beginToMove() {
        try (RedisProbe other = new RedisProbe(group.server(1).address())) {
            String target = other.nodeId();
            Awaitility.await("they know each other").ignoreExceptions().until(() -> "OK"
                    .equals(owner.command("CLUSTER", "SETSLOT", Integer.toString(SLOT), "MIGRATING", target)));
        }
    }

    @Override
    public void close() {
        owner.close();
        group.close();
    }
}

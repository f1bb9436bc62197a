package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.spi.properties.ClusterProperty;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A Hazelcast joiner that sleeps while the target member has accepted the connection but does not respond yet. That
 * happens while a coordinator is starting or suspended. Hazelcast's own joiner polls in a busy loop, which uses a whole
 * core on every Redis host.
 */
final class BackoffJoiner extends TcpIpJoiner {
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    BackoffJoiner(Node node) {
        super(node);
    }

    /**
     * Returns the member to join through once it responds. Otherwise returns null, which makes Hazelcast try the seeds
     * as if no target were set.
     */
    @Override
    protected Address getTargetAddress() {
        Address target = super.getTargetAddress();
        return target != null && awaitResponse(target) ? target : null;
    }

    private boolean awaitResponse(Address target) {
        long deadline =
                System.nanoTime() + node.getProperties().getNanos(ClusterProperty.MAX_JOIN_MERGE_TARGET_SECONDS);
        // Hazelcast blacklists an address that refuses the connection.
        while (shouldRetry() && !isBlacklisted(target) && System.nanoTime() - deadline < 0) {
            if (node.getServer().getConnectionManager(EndpointQualifier.MEMBER).getOrConnect(target) != null) {
                return true;
            }
            // There is no notification when the member responds, so poll.
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
        return false;
    }
}

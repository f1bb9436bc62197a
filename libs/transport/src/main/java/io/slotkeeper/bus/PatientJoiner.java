package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.spi.properties.ClusterProperty;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Joins as Hazelcast does, but waits idly for a member that has accepted the connection and does not answer yet, as a coordinator
 * that starts or is stopped. Hazelcast looks again and again without a pause, which takes a whole core beside every node.
 */
final class PatientJoiner extends TcpIpJoiner {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    PatientJoiner(Node node) {
        super(node);
    }

    /** The member to join through, once it answers; null, as if none were named, has the seeds asked. */
    @Override
    protected Address getTargetAddress() {
        Address target = super.getTargetAddress();
        return target != null && answers(target) ? target : null;
    }

    private boolean answers(Address target) {
        long end = System.nanoTime() + node.getProperties().getNanos(ClusterProperty.MAX_JOIN_MERGE_TARGET_SECONDS);
        // A refused connection puts its address on the blacklist.
        while (shouldRetry() && !isBlacklisted(target) && System.nanoTime() - end < 0) {
            if (node.getServer().getConnectionManager(EndpointQualifier.MEMBER).getOrConnect(target) != null) {
                return true;
            }
            // Nothing tells of the answer.
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return false;
    }
}

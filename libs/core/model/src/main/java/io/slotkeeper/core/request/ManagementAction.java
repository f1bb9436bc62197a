package io.slotkeeper.core.request;

import io.slotkeeper.core.map.Labeled;

/** A change of the management mode that the operator can request. */
public enum ManagementAction implements Labeled {
    /** Publishes the topology of the nodes without changing anything. */
    OBSERVE,
    /** Takes over the management of a running cluster. */
    ADOPT,
    /** Returns the cluster to the built-in failover of Redis Cluster. */
    RELEASE
}

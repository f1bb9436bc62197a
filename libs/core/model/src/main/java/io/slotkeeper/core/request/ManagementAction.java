package io.slotkeeper.core.request;

import java.util.Locale;

/** A change of the management mode that the operator can request. */
public enum ManagementAction {
    /** Publishes the topology of the nodes without changing anything. */
    OBSERVE,
    /** Takes over the management of a running cluster. */
    ADOPT,
    /** Returns the cluster to the built-in failover of Redis Cluster. */
    RELEASE;

    /** Returns the name used in the APIs. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

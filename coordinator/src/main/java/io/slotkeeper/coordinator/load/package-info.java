/**
 * Tracks the load of the cluster, now and over the last hour. The data is for display only, and no decision depends on
 * it.
 */
package io.slotkeeper.coordinator.load;

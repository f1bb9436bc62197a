/** The driver for Redis Cluster, where a primary is a node that claims slots, and gossip spreads the claim with the highest config epoch. */
package io.slotkeeper.core.driver.cluster;

/** The node driver for Redis Cluster: takeover, gossip, membership and slot migration. */
package io.slotkeeper.agent.driver.cluster;

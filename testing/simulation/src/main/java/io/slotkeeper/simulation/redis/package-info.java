/** Redis nodes as the control plane sees them: replication, gossip, disks, and what orders do to a node. */
package io.slotkeeper.simulation.redis;

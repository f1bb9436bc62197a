/**
 * Simulated Redis nodes, as the control plane sees them: replication, gossip, data files, and the effects of agent
 * commands.
 */
package io.slotkeeper.simulation.redis;

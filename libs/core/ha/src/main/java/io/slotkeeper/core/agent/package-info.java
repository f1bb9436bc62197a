/**
 * The agent's decisions: whether its server is running, may accept writes or serve full syncs, and may execute a
 * command. The agent and the simulator both run these classes, and implement their ports. Start at
 * {@link io.slotkeeper.core.agent.NodeGuard} and {@link io.slotkeeper.core.agent.ProcessTracker}.
 */
package io.slotkeeper.core.agent;
